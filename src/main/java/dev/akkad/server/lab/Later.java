package dev.akkad.server.lab;

/** A clock and a timer, replaceable in tests. */
interface Later {
    /** Monotonic. */
    long nanoTime();

    /** Runs {@code work} on another thread, not before {@code nanos} have passed. */
    void after(long nanos, Runnable work);
}
