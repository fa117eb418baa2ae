package dev.akkad.base.heap;

import org.jspecify.annotations.Nullable;

/** The owner of a reservation, which does what a test says and remembers why it was reclaimed. */
public final class TestCall implements Reservation.Owner {
    public final Reservation reservation;

    public boolean sharesValues;
    long progress = NOT_WAITING;
    boolean isInterruptible = true;
    Reservation.@Nullable Reason reclaimed;

    private TestCall(Holder connection) {
        this.reservation = connection.hold(this);
    }

    public static TestCall on(Holder connection) {
        return new TestCall(connection);
    }

    /** Opens calls of this size until one is refused, and returns how many it has opened. */
    public static int fill(Holder connection, Budget budget, long bytes) {
        for (int opened = 0; ; opened++) {
            TestCall call = on(connection);
            if (!call.reservation.take(budget, bytes)) {
                call.reservation.close();
                return opened;
            }
        }
    }

    @Override
    public long progress() {
        return progress;
    }

    @Override
    public boolean sharesValues() {
        return sharesValues;
    }

    @Override
    public boolean isInterruptible() {
        return isInterruptible;
    }

    @Override
    public void onReclaimed(Budget largest, Reservation.Reason reason) {
        reclaimed = reason;
    }
}
