package dev.akkad.machine.lease;

/**
 * A millisecond clock that excludes pauses of the whole process.
 *
 * <p>During a long GC pause or CPU starvation, renewals pile up unread in the member's sockets. That time must not
 * count against a lease.
 */
public final class HeardTime {
    private final long stepMillis;
    private long lastMillis;
    private long lostMillis;

    /** @param stepMillis the longest interval between calls of {@link #at} in normal operation */
    public HeardTime(long nowMillis, long stepMillis) {
        this.stepMillis = stepMillis;
        this.lastMillis = nowMillis;
    }

    /** @param nowMillis from a monotonic clock */
    public long at(long nowMillis) {
        long gap = nowMillis - lastMillis;
        if (gap > 2 * stepMillis) {
            lostMillis += gap - stepMillis;
        }
        lastMillis = nowMillis;
        return nowMillis - lostMillis;
    }
}
