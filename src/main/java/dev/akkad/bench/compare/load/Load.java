package dev.akkad.bench.compare.load;

import dev.akkad.bench.BesideLists;
import dev.akkad.bench.KeySpace;
import dev.akkad.bench.LeaseLoad;
import dev.akkad.bench.LoadOptions;
import dev.akkad.bench.Target;
import dev.akkad.bench.UnaryLoad;
import dev.akkad.bench.WatchLoad;
import dev.akkad.bench.Workload;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A kind of load and how much of it, written as in {@code put1000}.
 *
 * @param number requests in flight; watchers of {@link Kind#WATCH}, keys of {@link Kind#WATCHKEYS}, {@link
 *     Kind#PUTLIST} and {@link Kind#RESTART}
 */
public record Load(Kind kind, int number) {
    private static final Pattern NAME = Pattern.compile("([a-z](?:[a-z0-9]*[a-z])?)([1-9][0-9]{0,6})");

    private static final int MANY_CLIENTS = 100;
    private static final int RESTART_CLIENTS = 1_000;

    /** The loads. */
    public enum Kind {
        PUT("put"),
        PUTLIST("put, 100 in flight, beside one client that lists"),
        RANGE("range, linearizable"),
        SRANGE("range, serializable"),
        TXN("txn, compare and put"),
        LEASE("lease keep-alive"),
        WATCH("watch, one key"),
        WATCHKEYS("watch, one watcher of a prefix"),
        RESTART("fill, then restart");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static List<Load> parseAll(String text) {
        return Arrays.stream(text.split(",", -1)).map(Load::parse).toList();
    }

    public static Load parse(String text) {
        Matcher matcher = NAME.matcher(text);
        if (matcher.matches()) {
            for (Kind kind : Kind.values()) {
                if (kind.word().equals(matcher.group(1))) {
                    return new Load(kind, Integer.parseInt(matcher.group(2)));
                }
            }
        }
        throw new IllegalArgumentException("--rows: " + text + " (expected: one of "
                + Arrays.stream(Kind.values()).map(Kind::word).toList()
                + " and a number, such as put1000; or overview)");
    }

    public String name() {
        return kind.word() + number;
    }

    public String title() {
        return kind.words + ", " + number + " "
                + switch (kind) {
                    case WATCH -> "watchers";
                    case WATCHKEYS, PUTLIST, RESTART -> "keys";
                    default -> "in flight";
                };
    }

    public boolean needsKeys() {
        return kind == Kind.RANGE || kind == Kind.SRANGE || kind == Kind.PUTLIST;
    }

    /** Whether it restarts the members, in which case it needs a cluster of its own. */
    public boolean restarts() {
        return kind == Kind.RESTART;
    }

    /** The load's key space: {@code space}, unless the load sets the number of keys. */
    public KeySpace space(KeySpace space) {
        return kind == Kind.PUTLIST ? ofKeys(space, number) : space;
    }

    /** Requests in flight. */
    public int clients() {
        return switch (kind) {
            case WATCH -> 1;
            case WATCHKEYS, PUTLIST -> MANY_CLIENTS;
            case RESTART -> RESTART_CLIENTS;
            default -> number;
        };
    }

    public int connections() {
        return LoadOptions.connectionsFor(kind == Kind.WATCH ? number : clients());
    }

    /**
     * @param space the default key space
     * @param target the endpoint for requests that go to a single member
     */
    public Workload workload(KeySpace space, int valueLength, Target target) {
        return switch (kind) {
            case PUT -> UnaryLoad.put(space, valueLength);
            case PUTLIST -> new BesideLists(UnaryLoad.put(space, valueLength), target, space);
            case RANGE -> UnaryLoad.range(space, false, 0);
            case SRANGE -> UnaryLoad.range(space, true, 0);
            case TXN -> UnaryLoad.txn(space, valueLength);
            case LEASE -> new LeaseLoad(number);
            case WATCH -> new WatchLoad(ofKeys(space, 1), valueLength, number, false);
            case WATCHKEYS -> new WatchLoad(ofKeys(space, number), valueLength, 1, true);
            case RESTART -> UnaryLoad.fill(ofKeys(space, number), valueLength);
        };
    }

    private static KeySpace ofKeys(KeySpace space, int keys) {
        return new KeySpace(keys, space.keyLength());
    }
}
