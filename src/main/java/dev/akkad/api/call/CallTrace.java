package dev.akkad.api.call;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.WatchStream;

/** The trace of one call, on its event loop. Its operations must end in the order in which they began. */
public interface CallTrace {
    CallTrace NONE = new CallTrace() {};

    default void onRequest(Request request) {}

    /** The requests that follow are its parts. */
    default void onRangeStream(Request.Range whole) {}

    default void onRenewal(long leaseId) {}

    /** Ends a request or a renewal. */
    default void onOutcome(Outcome outcome) {}

    default void onWatch(WatchStream.Create create) {}

    /** Also if the watch was refused. */
    default void onWatchCreated() {}

    default void onEnd() {}
}
