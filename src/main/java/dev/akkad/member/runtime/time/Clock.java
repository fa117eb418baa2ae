package dev.akkad.member.runtime.time;

/**
 * A member's clock: monotonic time for durations, wall time for display. Injected, so that a simulation controls it.
 */
public interface Clock {
    /** Milliseconds since some fixed moment; never goes back. */
    long monotonicMillis();

    /** Nanoseconds since the same moment, to measure short work. */
    long monotonicNanos();

    /** Milliseconds since 1970. */
    long wallMillis();

    /**
     * For how many nanoseconds the calling thread has run or waited for a processor in its life. It is 0 where that is
     * unknown, and in a simulation, where computing takes no time. It costs a few system calls.
     */
    default long threadBusyNanos() {
        return 0;
    }
}
