package dev.akkad.api.call;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The time of an event loop, read once per turn however many calls begin and end in it. On the loop only.
 *
 * <p>A turn is one read of a connection, one drain of the inbox, or whatever else the loop does at once.
 */
public final class TurnClock {
    private final LongSupplier clock;
    private final Consumer<Runnable> atEndOfTurn;
    private final Runnable forget = this::onTurnEnd;
    private boolean isKnown;
    private boolean isReading;
    private long nanos;

    TurnClock(LongSupplier clock, Consumer<Runnable> atEndOfTurn) {
        this.clock = clock;
        this.atEndOfTurn = atEndOfTurn;
    }

    /** The approximate start of this turn. */
    public long nanos() {
        if (!isKnown) {
            nanos = clock.getAsLong();
            isKnown = true;
            if (!isReading) {
                atEndOfTurn.accept(forget);
            }
        }
        return nanos;
    }

    /** A connection is being read, and {@link #onTurnEnd} will be called when that is over. */
    public void onRead() {
        isReading = true;
    }

    public void onTurnEnd() {
        isReading = false;
        isKnown = false;
    }
}
