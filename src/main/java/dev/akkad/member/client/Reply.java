package dev.akkad.member.client;

import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.Applied;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A callback for a response, completed exactly once, on one of the member's threads.
 *
 * <p>It must return at once; a caller that needs its own thread must switch to it.
 */
@FunctionalInterface
public interface Reply<T> {
    void complete(T value);

    /** Precedes {@link #complete} if the request's entry was applied. */
    default void onApplied(Applied applied) {}

    /** Precedes {@link #complete} if a reader or the check of a password spent this long on the request. */
    default void onRead(long nanos) {}

    /** Whether the client is still waiting; if not, the work may be skipped. Called on any thread. */
    default boolean isWanted() {
        return true;
    }

    /** Where the call comes from, such as an address; empty = unknown. */
    default String origin() {
        return "";
    }

    /** Tells the connections of one origin apart; empty = unknown. */
    default String connection() {
        return "";
    }

    /** Where the request and its response are counted. Without one, they count as the member's own. */
    default @Nullable Reservation reservation() {
        return null;
    }

    /** A reply for the same caller, whose value goes to {@code instead}. */
    default Reply<T> via(Consumer<T> instead) {
        Reply<T> caller = this;
        return new Reply<>() {
            @Override
            public void complete(T value) {
                instead.accept(value);
            }

            @Override
            public boolean isWanted() {
                return caller.isWanted();
            }

            @Override
            public @Nullable Reservation reservation() {
                return caller.reservation();
            }
        };
    }
}
