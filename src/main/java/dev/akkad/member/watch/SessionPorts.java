package dev.akkad.member.watch;

import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener.WatchResponse;

/** The side effects of {@link SessionState}. None may call back into the state. One that throws is repeated. */
interface SessionPorts {
    /** Hands a response to the client port. */
    void send(WatchResponse response);

    /** Fails the stream. The last call, unless the client itself closed the stream. */
    void fail(EtcdError error);

    void tell(HubPort hub, HubCommand command);

    /** Reads history; the result comes back as {@link SessionCommand.HistoryRead}. */
    void read(long readId, HistoryReader.Request request);

    /** Asks for one {@link SessionCommand.RetryDue} a little later. */
    void retryLater();

    /** Reports changes in the numbers of watchers, catching-up watchers and queued events. */
    default void changed(int watchers, int slowWatchers, int pendingEvents) {}

    /** See {@link dev.akkad.member.client.WatchListener#wantsBatches}. */
    default boolean wantsBatches() {
        return false;
    }

    /** The client's address. */
    default String client() {
        return "";
    }

    /** For a new watcher. */
    default ReadPins.Pin pin() {
        return ReadPins.none();
    }

    /** Reports a change in the heap that the outbox takes beside its events. */
    default void queued(long bytes) {}

    /** See {@link dev.akkad.base.heap.WatchMemory.Share#hasRoomToSpare}. */
    default boolean hasMemoryToSpare() {
        return true;
    }

    /** See {@link dev.akkad.base.heap.WatchMemory.Share#isFull}. */
    default boolean isShortOfMemory() {
        return false;
    }

    /** See {@link dev.akkad.base.heap.WatchMemory.Share#takesLongResponses}. */
    default boolean takesLongResponses() {
        return true;
    }
}
