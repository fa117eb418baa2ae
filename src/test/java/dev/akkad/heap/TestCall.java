package dev.akkad.heap;

import org.jspecify.annotations.Nullable;

/** The owner of a holding, which does what a test says and remembers why it was reclaimed. */
public final class TestCall implements Holding.Owner {
    public final Holding holding;

    long progress = NOT_WAITING;
    boolean isInterruptible = true;
    Holding.@Nullable Reason reclaimed;

    private TestCall(Holder connection) {
        this.holding = connection.hold(this);
    }

    public static TestCall on(Holder connection) {
        return new TestCall(connection);
    }

    /** Opens calls of this size until one is refused, and returns how many it has opened. */
    public static int fill(Holder connection, Budget budget, long bytes) {
        for (int opened = 0; ; opened++) {
            TestCall call = on(connection);
            if (!call.holding.take(budget, bytes)) {
                call.holding.close();
                return opened;
            }
        }
    }

    @Override
    public long progress() {
        return progress;
    }

    @Override
    public boolean isInterruptible() {
        return isInterruptible;
    }

    @Override
    public void onReclaimed(Budget largest, Holding.Reason reason) {
        reclaimed = reason;
    }
}
