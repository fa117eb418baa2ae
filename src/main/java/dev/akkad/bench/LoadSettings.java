package dev.akkad.bench;

import java.util.List;

/**
 * How much load, and for how long.
 *
 * @param endpoints connections are spread over them in turn
 * @param clients requests in flight
 * @param connections shared by the clients; some stay idle if there are fewer clients
 * @param threads event loops
 * @param total requests to measure after the warm-up, or 0 to measure for {@code seconds}
 * @param rate requests a second in an even stream, or 0 for a closed loop
 */
public record LoadSettings(
        List<Target> endpoints,
        int clients,
        int connections,
        int threads,
        long total,
        double warmupSeconds,
        double seconds,
        double rate) {
    private static final double RATE_MIN = 0.01;
    private static final double RATE_MAX = 10_000_000;

    /** A closed loop. */
    public LoadSettings(
            List<Target> endpoints,
            int clients,
            int connections,
            int threads,
            long total,
            double warmupSeconds,
            double seconds) {
        this(endpoints, clients, connections, threads, total, warmupSeconds, seconds, 0);
    }

    public LoadSettings {
        endpoints = List.copyOf(endpoints);
        atLeast("--clients", clients, 1);
        atLeast("--connections", connections, 1);
        atLeast("--threads", threads, 1);
        if (total < 0) {
            throw new IllegalArgumentException("--total: " + total + " (expected: at least 1)");
        }
        if (!(warmupSeconds >= 0)) {
            throw new IllegalArgumentException("--warmup-seconds: " + warmupSeconds + " (expected: at least 0)");
        }
        if (total == 0 && !(seconds > 0)) {
            throw new IllegalArgumentException("--seconds: " + seconds + " (expected: more than 0)");
        }
        if (rate != 0) {
            checkRate("--rate", rate);
        }
        threads = Math.min(threads, connections);
    }

    /** The same load for other endpoints. */
    LoadSettings to(List<Target> others) {
        return new LoadSettings(others, clients, connections, threads, total, warmupSeconds, seconds, rate);
    }

    /** @param name the flag's name, with its dashes */
    public static double checkRate(String name, double rate) {
        if (!(rate >= RATE_MIN && rate <= RATE_MAX)) {
            throw new IllegalArgumentException(name + ": " + rate + " (expected: 0.01 to 10000000)");
        }
        return rate;
    }

    /** @param name the flag's name, with its dashes */
    public static void atLeast(String name, long value, long least) {
        if (value < least) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: at least " + least + ")");
        }
    }
}
