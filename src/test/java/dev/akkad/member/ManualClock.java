package dev.akkad.member;

import java.util.concurrent.TimeUnit;

/** A clock that moves only when a test says so. */
public final class ManualClock implements Clock {
    private long millis;

    public void pass(long moreMillis) {
        millis += moreMillis;
    }

    @Override
    public long monotonicMillis() {
        return millis;
    }

    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public long wallMillis() {
        return millis;
    }
}
