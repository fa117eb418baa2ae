package dev.akkad.api.limit;

/** Holds one second's worth. A larger cost passes when the bucket is full, and leaves a debt. */
final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final double perSecond;
    private double tokens;
    private long filledNanos;

    TokenBucket(double perSecond, long nowNanos) {
        this.perSecond = perSecond;
        this.tokens = perSecond;
        this.filledNanos = nowNanos;
    }

    /** 0 = now. */
    long nanosUntil(double cost, long nowNanos) {
        fill(nowNanos);
        if (perSecond == 0) {
            return Long.MAX_VALUE;
        }
        double missing = Math.min(cost, perSecond) - tokens;
        return missing > 0 ? (long) Math.ceil(missing / perSecond * NANOS_PER_SECOND) : 0;
    }

    /** @param cost negative for a refund */
    void take(double cost, long nowNanos) {
        fill(nowNanos);
        tokens = Math.min(perSecond, tokens - cost);
    }

    private void fill(long nowNanos) {
        if (nowNanos > filledNanos) { // event loops read the clock before they get the lock
            tokens = Math.min(perSecond, tokens + perSecond * (nowNanos - filledNanos) / NANOS_PER_SECOND);
            filledNanos = nowNanos;
        }
    }
}
