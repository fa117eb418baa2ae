package dev.akkad.member.health.meter;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The last few durations of something, for a percentile of the last minute. One thread adds, any thread reads. */
public final class RecentDurations {
    private static final int KEPT = 256;
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long[] durations = new long[KEPT];
    private final long[] ends = new long[KEPT];
    private long count;

    public synchronized void add(long endNanos, long nanos) {
        int slot = (int) (count++ % KEPT);
        durations[slot] = nanos;
        ends[slot] = endNanos;
    }

    /** 0 if there was none in the last minute. The longest is left out unless it is alone: one is no pattern. */
    public synchronized long percentile99(long nowNanos) {
        long[] recent = IntStream.range(0, (int) Math.min(count, KEPT))
                .filter(slot -> nowNanos - ends[slot] < WINDOW_NANOS)
                .mapToLong(slot -> durations[slot])
                .sorted()
                .toArray();
        return recent.length == 0 ? 0 : recent[(recent.length - 1) * 99 / 100];
    }
}
