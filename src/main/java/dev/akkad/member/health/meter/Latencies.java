package dev.akkad.member.health.meter;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The counts of a {@link #distribution} at one moment. */
public record Latencies(List<Long> counts) {
    private static final long FIRST_NANOS = 64_000;
    private static final int BUCKETS = 18;

    public static Distribution distribution() {
        return Distribution.doubling(FIRST_NANOS, BUCKETS);
    }

    public static Latencies of(Distribution distribution) {
        return new Latencies(IntStream.range(0, distribution.buckets())
                .mapToObj(distribution::count)
                .toList());
    }

    /** Of the calls since {@code before}, interpolated within its bucket; 0 if there were none. */
    public long percentileMicros(double percent, Latencies before) {
        long[] added = IntStream.range(0, counts.size())
                .mapToLong(i -> counts.get(i) - before.counts.get(i))
                .toArray();
        double rank = LongStream.of(added).sum() * percent / 100;
        for (int bucket = 0; bucket < added.length && rank > 0; rank -= added[bucket++]) {
            if (rank <= added[bucket]) {
                return TimeUnit.NANOSECONDS.toMicros(
                        (long) (FIRST_NANOS * Math.pow(2, bucket - 1 + rank / added[bucket])));
            }
        }
        return 0;
    }
}
