package dev.akkad.member.health.meter;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The time that the journal's writes have waited for the disk. It leaves out the time in which the journal's thread ran
 * or waited for a processor, which says nothing about the disk.
 *
 * <p>Raft's thread begins one write at a time, and the journal's thread ends it.
 */
public final class DiskTime {
    /** Asking the operating system would slow a quicker write down, so that one counts in full. */
    public static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    /** Quick writes ask once in this much of their time, or all their work would be taken off the next slow one. */
    private static final long UNASKED_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long NO_WRITE = Long.MIN_VALUE;

    private final AtomicLong begunNanos = new AtomicLong(NO_WRITE);
    private final AtomicLong totalNanos = new AtomicLong();
    private long unaskedNanos;
    private long askedBusyNanos;

    public void begin(long nowNanos) {
        begunNanos.set(nowNanos);
    }

    /**
     * Returns how long the write has waited for the disk; 0 if it was not {@linkplain #begin begun}.
     *
     * @param busyNanos how long the calling thread has run or waited for a processor in its life
     */
    public long end(long nowNanos, LongSupplier busyNanos) {
        long begun = begunNanos.getAndSet(NO_WRITE);
        long took = begun == NO_WRITE ? 0 : nowNanos - begun;
        long waited = took;
        unaskedNanos += took;
        if (took > QUICK_NANOS || unaskedNanos > UNASKED_NANOS_MAX) {
            long busy = busyNanos.getAsLong();
            waited = Math.max(0, took - Math.max(0, busy - askedBusyNanos));
            askedBusyNanos = busy;
            unaskedNanos = 0;
        }
        totalNanos.addAndGet(waited);
        return waited;
    }

    /** The sum for all writes that have ended. */
    public long totalNanos() {
        return totalNanos.get();
    }
}
