package dev.akkad.member.runtime.system;

import dev.akkad.member.runtime.time.Clock;
import java.util.concurrent.TimeUnit;

/** The operating system's clock. */
public final class SystemClock implements Clock {
    @Override
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }

    @Override
    public long threadBusyNanos() {
        return ThreadTimes.busyNanos(ThreadTimes.SCHEDSTAT);
    }
}
