package dev.akkad.bench;

import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Values;
import java.util.List;

/** The options that every load has. */
public final class LoadOptions {
    private static final int VALUE_BYTES_MAX = 60_000;
    /** Enough that a request which is due seldom waits for a client. */
    private static final int CLIENTS_OF_A_STREAM = 100;

    static final List<Flag> FLAGS = List.of(
            Flag.text("endpoints", "127.0.0.1:2379", "comma-separated members; connections are spread over them"),
            Flag.bool("leader", "all connections to the leader among the endpoints"),
            Flag.integer("clients", 1, "clients, each with one request in flight; with --rate, 100 unless given"),
            Flag.fraction(
                    "rate",
                    "0",
                    "requests a second in an even stream, each timed from when it was due;"
                            + " without it, a client sends when its last request is answered"),
            Flag.integer(
                    "connections",
                    0,
                    "connections that the clients share (default: one for ten clients or watchers, 100 at most)"),
            Flag.integer("threads", 1, "event loops of the load"),
            Flag.integer("total", 0, "requests to measure, instead of a time"),
            Flag.fraction("seconds", "10", "how long to measure"),
            Flag.fraction("warmup-seconds", "2", "load before measuring"),
            Flag.integer("keys", 0, "size of the key space (default 10000; 1 for watch, 1000 for watch --prefix)"),
            Flag.integer("key-size", 32, "length of a key"),
            Flag.integer("value-size", 256, "length of a value, of random bytes (at most 60000)"),
            Flag.bool("json", "print JSON"));

    private final String endpoints;
    private final boolean leader;
    private final int clients;
    private final int connections;
    private final int threads;
    private final long total;
    private final double seconds;
    private final double warmupSeconds;
    private final double rate;
    private final int keys;
    private final int keySize;
    private final int valueSize;

    LoadOptions(Values flags) {
        this.endpoints = flags.text("endpoints");
        this.leader = flags.isSet("leader");
        this.rate = flags.fraction("rate");
        this.clients = rate > 0 && !flags.isGiven("clients") ? CLIENTS_OF_A_STREAM : flags.count("clients");
        this.connections = flags.count("connections");
        this.threads = flags.count("threads");
        this.total = flags.number("total");
        this.seconds = flags.fraction("seconds");
        this.warmupSeconds = flags.fraction("warmup-seconds");
        this.keys = flags.count("keys");
        this.keySize = flags.count("key-size");
        this.valueSize = flags.count("value-size");
    }

    KeySpace space(int keysByDefault) {
        return new KeySpace(keys == 0 ? keysByDefault : keys, keySize);
    }

    int valueLength(int least) {
        if (valueSize < least || valueSize > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "--value-size: " + valueSize + " (expected: " + least + " to " + VALUE_BYTES_MAX + ")");
        }
        return valueSize;
    }

    int clients() {
        return clients;
    }

    LoadSettings settings(int connectionsByDefault) throws BenchException, InterruptedException {
        List<Target> all = Target.parseAll(endpoints);
        LoadSettings settings = new LoadSettings(
                all,
                clients,
                connections == 0 ? connectionsByDefault : connections,
                threads,
                total,
                warmupSeconds,
                seconds,
                rate);
        return leader ? settings.to(List.of(Members.leader(all))) : settings;
    }

    /** The endpoint for requests that go to a single member. */
    Target endpoint() throws BenchException, InterruptedException {
        List<Target> all = Target.parseAll(endpoints);
        return leader ? Members.leader(all) : all.get(0);
    }

    /** One connection for ten clients, as etcd's own benchmark is run: 1,000 clients on 100 connections. */
    public static int connectionsFor(int clients) {
        return Math.max(1, Math.min(clients / 10, 100));
    }
}
