package dev.akkad.member.client;

import dev.akkad.machine.mvcc.KeyRange;

/**
 * The client port's end of one watch stream. Calls return at once and are processed in order.
 *
 * <p>Flow control: the session sends responses while it has credit, granted through {@link #request}. Without credit it
 * keeps a short backlog and the place that each watcher has reached, and catches up when it gets more.
 */
public interface WatchStream {
    /**
     * @param watchId chosen id, 0 = the server picks
     * @param startRevision first revision wanted, 0 = after the current one
     * @param noPut drop puts, @param noDelete drop deletes
     */
    record Create(
            long watchId,
            KeyRange range,
            long startRevision,
            boolean progressNotify,
            boolean noPut,
            boolean noDelete,
            boolean prevKv,
            boolean fragment) {}

    void create(Create create);

    /** Responds to {@code create} with a cancellation, in its place among the other creations. */
    void refuse(Create create, String reason);

    /** Ends one watch of the stream; an unknown id is ignored. */
    void cancel(long watchId);

    /** Asks for one progress response for the whole stream. */
    void progress();

    /** Allows more responses, each of which costs {@link WatchListener.WatchResponse#credit}. */
    void request(int credit);

    /** The client went away: nothing more will be sent. */
    void close();
}
