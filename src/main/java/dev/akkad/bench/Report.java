package dev.akkad.bench;

import dev.akkad.tools.load.ErrorCount;
import dev.akkad.tools.load.Latencies;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a run has measured.
 *
 * @param unit what was counted, in the plural
 * @param seconds length of the measured window
 * @param errors by gRPC's status, from the first request of the run to the last
 * @param unanswered requests given up at the end of the run, or due and never sent; not among the errors
 * @param generatorSeconds CPU time of the load generator in the measured window
 */
public record Report(
        String workload,
        String unit,
        int clients,
        int connections,
        long count,
        double seconds,
        Latency latency,
        Map<Integer, ErrorCount> errors,
        long unanswered,
        double generatorSeconds) {
    public Report {
        errors = new TreeMap<>(errors);
    }

    /** Milliseconds. */
    public record Latency(double mean, double p50, double p99, double p999, double max) {
        private static final double NANOS_PER_MILLI = 1e6;

        static Latency of(Latencies nanos) {
            return new Latency(
                    nanos.mean() / NANOS_PER_MILLI,
                    nanos.atPerMille(500) / NANOS_PER_MILLI,
                    nanos.atPerMille(990) / NANOS_PER_MILLI,
                    nanos.atPerMille(999) / NANOS_PER_MILLI,
                    nanos.max() / NANOS_PER_MILLI);
        }
    }

    public double perSecond() {
        return seconds == 0 ? 0 : count / seconds;
    }

    /** CPU time of the load generator per counted event, in microseconds. */
    public double generatorMicros() {
        return count == 0 ? 0 : generatorSeconds * 1e6 / count;
    }

    public long errorCount() {
        return errors.values().stream().mapToLong(ErrorCount::count).sum() + unanswered;
    }
}
