package dev.akkad.server.lab;

import java.io.IOException;

/**
 * The faults set on the writes of the journal or the store. Thread-safe.
 *
 * <p>Separate from {@link Points}: a point applies only one term per hit, whereas a write can be slow and fail and
 * still hit the point that the user has set there.
 */
final class DiskFault {
    private int failing;
    private long slowNanos;
    private int healings;

    /** The next {@code writes} fail. */
    synchronized void fail(int writes) {
        failing = writes;
    }

    /** Adds this delay to every write; 0 = none. */
    synchronized void slow(long nanos) {
        slowNanos = nanos;
    }

    synchronized void heal() {
        failing = 0;
        slowNanos = 0;
        healings++;
    }

    synchronized int failing() {
        return failing;
    }

    synchronized long slowNanos() {
        return slowNanos;
    }

    /** @throws IOException if the write is to fail; nothing has been written */
    void beforeWrite(Points points) throws IOException {
        int healedBefore = healings();
        Waits.hold(slowNanos(), () -> healings() == healedBefore);
        if (takeFailure()) {
            throw points.failure("this write was made to fail by the lab");
        }
    }

    private synchronized int healings() {
        return healings;
    }

    private synchronized boolean takeFailure() {
        boolean isDue = failing > 0;
        failing -= isDue ? 1 : 0;
        return isDue;
    }
}
