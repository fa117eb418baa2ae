package dev.akkad.member.runtime.time;

import java.util.concurrent.TimeUnit;

/** A clock that moves only when a test says so. */
public final class ManualClock implements Clock {
    private long millis;
    private long busyMillis;

    public void pass(long moreMillis) {
        millis += moreMillis;
    }

    /** The same for time in which the thread runs or waits for a processor. */
    public void passBusy(long moreMillis) {
        pass(moreMillis);
        busyMillis += moreMillis;
    }

    @Override
    public long threadBusyNanos() {
        return TimeUnit.MILLISECONDS.toNanos(busyMillis);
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
