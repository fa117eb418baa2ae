package dev.akkad.base;

import java.util.function.LongSupplier;

/** A rate limit: {@link #take} succeeds at most {@code max} times in each second. Thread-safe. */
public final class PerSecond {
    private final int max;
    private final LongSupplier clock;
    private long second;
    private int taken;

    /** @param clock in seconds */
    public PerSecond(int max, LongSupplier clock) {
        this.max = max;
        this.clock = clock;
    }

    public synchronized boolean take() {
        long now = clock.getAsLong();
        if (now != second) {
            second = now;
            taken = 0;
        }
        return taken++ < max;
    }
}
