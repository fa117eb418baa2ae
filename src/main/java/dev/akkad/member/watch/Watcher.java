package dev.akkad.member.watch;

import dev.akkad.base.heap.ReadPins;
import dev.akkad.member.client.WatchStream;
import org.jspecify.annotations.Nullable;

/** One watcher of a stream and its position. */
final class Watcher {
    enum Mode {
        /** Its created response waits for the hub's revision. */
        CREATING,
        /** Has asked the hub to register it. */
        JOINING,
        /** Registered: receives every revision from the hub. */
        SYNCED,
        /** Must read history or join again, once there is room. */
        LAGGING,
        /** A history read is under way. */
        READING,
        /** A history read failed; waits for the retry timer. */
        PARKED
    }

    final long id;
    final EventSelection selection;
    final WatchPermit permit;
    /** Keeps its events from a compaction, from a revision that was too large for the hub until it is synced again. */
    final ReadPins.Pin pin;
    /** As requested by the client; 0 = from its creation on. */
    final long startRevision;

    final boolean fragment;
    final boolean progressNotify;

    /** Its position in the sequence of the stream's requests. */
    final long number;

    Mode mode = Mode.CREATING;
    /** The id of its registration at the hub; 0 = none. */
    long ticket;
    /** Every event below this main revision is sent, queued in the outbox, in a span there, or filtered out. */
    long nextRevision;
    /** It reads history up to here (exclusive) before it joins the hub; at most nextRevision = join at once. */
    long historyEnd;
    /** Whether the hub or history ever served it. */
    boolean resumed;
    /** Whether it had events since the last progress tick. */
    boolean hadEvents;
    /** Its newest span, while that waits in the outbox. */
    Outbox.@Nullable Unread unread;
    /** Its newest progress response, while that waits in the outbox. */
    Outbox.@Nullable Progress progress;
    /** The events of the spans that it has lost, until it fetches them again. */
    long rewoundEvents;

    /** Cancelled. */
    boolean gone;

    Watcher(
            long id,
            long number,
            EventSelection selection,
            WatchStream.Create create,
            WatchPermit permit,
            ReadPins.Pin pin) {
        this.pin = pin;
        this.number = number;
        this.id = id;
        this.selection = selection;
        this.permit = permit;
        this.startRevision = create.startRevision();
        this.fragment = create.fragment();
        this.progressNotify = create.progressNotify();
    }

    /** The first revision whose events are neither sent nor queued, but at most in a span. */
    long unreadRevision() {
        return unread == null ? nextRevision : unread.firstRevision();
    }

    @Override
    public String toString() {
        return "watcher " + id + " " + mode + " at " + nextRevision;
    }
}
