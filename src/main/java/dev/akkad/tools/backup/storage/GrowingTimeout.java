package dev.akkad.tools.backup.storage;

import java.time.Duration;

/** Is short while the storage is fast, so that a lost packet hardly delays a failover, and grows while it is slow. */
final class GrowingTimeout {
    private static final int MILLIS_MAX = 9_000;
    private static final int MARGIN = 3;

    private final int millisMin;
    private volatile int millis;

    GrowingTimeout(Duration first) {
        this.millisMin = (int) first.toMillis();
        this.millis = millisMin;
    }

    int millis() {
        return millis;
    }

    /** @param elapsed until the last request was answered, failed or timed out */
    void observe(Duration elapsed) {
        millis = (int) Math.max(millisMin, Math.min(MILLIS_MAX, MARGIN * elapsed.toMillis()));
    }
}
