package dev.akkad.member.watch;

import dev.akkad.base.heap.ReadPins;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads revisions from the store for watchers that are behind the {@link WatchHub}.
 *
 * <p>Returns at once. The work never runs on the applying thread, and {@code reply} is called exactly once, on any
 * thread. Nothing is skipped: a result with {@link Read#nextRevision} n holds every selected event of the main
 * revisions from {@link Request#fromRevision} to n − 1.
 */
@FunctionalInterface
public interface HistoryReader {
    void read(Request request, Consumer<Result> reply);

    /** For a new watcher. */
    default ReadPins.Pin pin() {
        return ReadPins.none();
    }

    /**
     * Asks for complete main revisions in [fromRevision, toRevision).
     *
     * @param toRevision at most the current revision + 1
     * @param revisionsMax stop after so many revisions that have selected events
     * @param bytesMax stop before the events of a response pass this size; a single revision may be larger
     * @param pin the watcher's. While it is held, revisions from there on do not count as compacted
     */
    record Request(
            EventSelection selection,
            long fromRevision,
            long toRevision,
            int revisionsMax,
            int bytesMax,
            ReadPins.Pin pin) {}

    sealed interface Result {}

    /**
     * @param events in revision order; a main revision is included completely or not at all
     * @param nextRevision where to continue: above fromRevision, at most toRevision. To bound its work, a reader may
     *     stop before it has found any event
     */
    record Read(List<WatchEvent> events, long nextRevision) implements Result {}

    /** The next selected events are of one revision, and too large for memory. The request's pin holds them. */
    record Large(WatchEvent first, WatchListener.UnreadEvents rest) implements Result {}

    /**
     * fromRevision is below the compacted revision.
     */
    record Compacted(long compactRevision) implements Result {}

    /** The store cannot be read now, for example while its owner restarts; the session retries shortly. */
    record Unavailable() implements Result {}
}
