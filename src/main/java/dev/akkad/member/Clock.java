package dev.akkad.member;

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
}
