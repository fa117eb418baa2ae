package dev.akkad.server.lab;

import dev.akkad.member.runtime.time.Clock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A clock whose wall time can jump either way. Monotonic time is untouched, as on a real machine, so no lease or
 * time-out may be affected.
 *
 * @param aheadMillis the offset from the real wall time
 */
record LabClock(Clock real, AtomicLong aheadMillis) implements Clock {

    @Override
    public long monotonicMillis() {
        return real.monotonicMillis();
    }

    @Override
    public long monotonicNanos() {
        return real.monotonicNanos();
    }

    @Override
    public long wallMillis() {
        return real.wallMillis() + aheadMillis.get();
    }

    @Override
    public long threadBusyNanos() {
        return real.threadBusyNanos();
    }
}
