package dev.akkad.member.consensus;

import java.util.concurrent.TimeUnit;

/**
 * Times how much later than the leader's disk a follower's has an entry, one entry after another. The leader sees the
 * time from its own sync to the acknowledgement, and takes the round trip off that.
 */
final class FollowerDisk {
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long DISTRUST_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Each entry has a weight of 1/8. */
    private static final int SMOOTHING = 8;

    private long timedIndex;
    private boolean isTiming;
    private long dueNanos;
    private long meanLagNanos;
    private long trustedFromNanos;

    FollowerDisk(long nowNanos) {
        this.trustedFromNanos = nowNanos;
    }

    /**
     * @param durable the leader's durable index
     * @param match the follower's, as far as the leader knows
     */
    void observe(long durable, long match, long roundTripNanos, long nowNanos) {
        if (isTiming) {
            finishTiming(match, nowNanos);
        }
        if (!isTiming && (durable > timedIndex || durable > match)) {
            isTiming = true;
            timedIndex = durable;
            dueNanos = nowNanos + roundTripNanos;
            finishTiming(match, nowNanos);
        }
    }

    private void finishTiming(long match, long nowNanos) {
        long lagNanos = Math.max(0, nowNanos - dueNanos);
        if (lagNanos >= STALL_NANOS) {
            isTiming = false;
            trustedFromNanos = nowNanos + DISTRUST_NANOS;
        } else if (match >= timedIndex) {
            isTiming = false;
            meanLagNanos += (lagNanos - meanLagNanos) / SMOOTHING;
        }
    }

    /** Whether it lags by at most this much on average, and has not stalled within the last minute. */
    boolean keepsUp(long lagNanosMax, long nowNanos) {
        return meanLagNanos <= lagNanosMax && nowNanos - trustedFromNanos >= 0;
    }
}
