package dev.akkad.tools.client;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Turns the responses of a watch on all keys into whole revisions: joins fragments, and stops at a gap. */
final class RevisionJoiner {
    private long next;
    private List<Event> events = new ArrayList<>();
    private @Nullable String gap;
    private @Nullable String cancellation;

    RevisionJoiner(long firstRevision) {
        this.next = firstRevision;
    }

    long next() {
        return next;
    }

    void add(WatchResponse response, Instant arrival, Consumer<ChangeFeed.Revision> revisions) {
        if (response.getCompactRevision() > 0) {
            gap = "revision " + next + " has been compacted";
        } else if (response.getCanceled()) {
            cancellation = "the watch was canceled: " + response.getCancelReason();
        }
        if (gap != null || cancellation != null) {
            return;
        }
        for (Event event : response.getEventsList()) {
            long revision = event.getKv().getModRevision();
            if (revision != next) {
                complete(arrival, revisions);
            }
            if (revision != next) {
                gap = "the watch sent revision " + revision + " instead of " + next;
                return;
            }
            events.add(event);
        }
        if (!response.getFragment() && response.getEventsCount() > 0) {
            complete(arrival, revisions);
        }
    }

    private void complete(Instant arrival, Consumer<ChangeFeed.Revision> revisions) {
        if (!events.isEmpty()) {
            revisions.accept(new ChangeFeed.Revision(next++, events, arrival));
            events = new ArrayList<>();
        }
    }

    void requireUnbroken() throws ChangeFeed.GapException, RpcException {
        if (gap != null) {
            throw new ChangeFeed.GapException(gap);
        }
        if (cancellation != null) {
            throw new RpcException(GrpcCode.CANCELLED, cancellation, "");
        }
    }
}
