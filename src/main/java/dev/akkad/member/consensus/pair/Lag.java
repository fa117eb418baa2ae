package dev.akkad.member.consensus.pair;

/** Measures in time how far one index is behind another that keeps growing. */
final class Lag {
    private long target;
    private double targetAt;

    /** For how long {@code reached} has been short of an earlier value of {@code ahead}. */
    double observe(long reached, long ahead, double now) {
        double lag = now - targetAt;
        if (reached >= target) {
            target = ahead;
            targetAt = now;
        }
        return reached >= ahead ? 0 : lag;
    }
}
