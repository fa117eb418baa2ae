package dev.akkad.server.lab;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Blocks the calling thread for a bounded time. */
final class Waits {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private Waits() {}

    /** Returns after {@code nanos}, or soon after {@code goesOn} turns false, so that healing acts at once. */
    static void hold(long nanos, BooleanSupplier goesOn) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && goesOn.getAsBoolean(); left = end - System.nanoTime()) {
            LockSupport.parkNanos(Math.min(left, POLL_NANOS));
        }
    }
}
