package dev.akkad.member.watch;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchStream;
import java.util.ArrayList;
import java.util.List;

/** Answers the create, cancel and progress requests of one stream: in request order, each at the hub's revision. */
final class WatchRequests {
    static final String RANGE_EMPTY = "mvcc: watcher range is empty";
    static final String ID_DUPLICATE = "mvcc: duplicate watch ID provided on the WatchStream";

    private final HubLink hub;
    private final EventFeed feed;
    private final Outbox outbox;

    private long numbers;
    /** The latest cancel, and the revision up to which its watcher had all events; see {@link #progress}. */
    private long cancelNumber;

    private long cancelRevision;
    /** The highest start revision among the watchers that were cancelled while a progress request waited. */
    private long cancelStartRevision;

    private int progressAsked;

    WatchRequests(HubLink hub, EventFeed feed, Outbox outbox) {
        this.hub = hub;
        this.feed = feed;
        this.outbox = outbox;
    }

    void create(WatchStream.Create create, WatchPermit permit) {
        // An empty key means the smallest one.
        KeyRange range = create.range().key().isEmpty()
                ? new KeyRange(Bytes.of(0), create.range().end())
                : create.range();
        String refusal = permit.refusal();
        if (refusal != null) {
            refuse(refusal);
        } else if (create.startRevision() < 0) {
            refuse(EtcdError.COMPACTED.text());
        } else if (range.isEmpty()) {
            refuse(RANGE_EMPTY);
        } else if (create.watchId() != 0 && feed.ids().isTaken(create.watchId())) {
            refuse(ID_DUPLICATE);
        } else {
            long id = create.watchId() == 0 ? feed.ids().pick() : create.watchId();
            EventSelection selection = new EventSelection(range, create.noPut(), create.noDelete(), create.prevKv());
            Watcher watcher = new Watcher(id, ++numbers, selection, create, permit, feed.pin());
            feed.add(watcher);
            hub.askRevision(revision -> created(watcher, revision));
        }
    }

    private void refuse(String reason) {
        hub.askRevision(revision -> outbox.answer(Responses.refused(reason, revision)));
    }

    private void created(Watcher watcher, long revision) {
        String refusal = watcher.gone ? null : watcher.permit.refusal(); // it may have changed since the request
        if (refusal != null) {
            feed.remove(watcher);
            outbox.answer(Responses.refused(refusal, revision));
            return;
        }
        outbox.answer(Responses.created(watcher.id, revision));
        watcher.nextRevision = watcher.startRevision == 0 ? revision + 1 : watcher.startRevision;
        if (!watcher.gone) {
            feed.join(watcher);
        }
    }

    void cancel(long watchId) {
        Watcher watcher = feed.watcher(watchId);
        if (watcher != null) {
            boolean wasSynced = isSynced(watcher, hub.revision());
            feed.remove(watcher);
            long delivered = outbox.drop(watcher) || !wasSynced ? 0 : hub.revision();
            cancelRevision = progressAsked == 0 ? delivered : Math.min(cancelRevision, delivered);
            cancelStartRevision = Math.max(cancelStartRevision, watcher.startRevision);
            cancelNumber = ++numbers;
        }
        if (watcher != null || feed.ids().freeCompacted(watchId)) {
            hub.askRevision(revision -> outbox.answer(Responses.canceled(watchId, revision)));
        }
    }

    void requestProgress() {
        if (!feed.watchers().isEmpty()) {
            if (progressAsked++ == 0) {
                cancelRevision = Long.MAX_VALUE;
                cancelStartRevision = 0;
            }
            long number = ++numbers;
            hub.askRevision(revision -> progress(number, revision));
        }
    }

    /** Answers a progress request for the watchers that existed when it was made, including any cancelled since. */
    private void progress(long number, long revision) {
        boolean isCancelled = number < cancelNumber; // the client reads the cancellation after this response
        long delivered = isCancelled ? Math.min(revision, cancelRevision) : revision;
        List<Watcher> concerned = feed.watchers().stream()
                .filter(watcher -> watcher.number < number)
                .toList();
        boolean synced = concerned.stream().allMatch(watcher -> isSynced(watcher, delivered));
        if (synced && delivered > 0 && (isCancelled ? delivered >= cancelStartRevision : !concerned.isEmpty())) {
            outbox.progress(null, delivered);
        }
        progressAsked--;
    }

    /** Notifies the watchers that asked for periodic progress and had no events since the last call. */
    void progressDue() {
        List<Watcher> due = new ArrayList<>();
        for (Watcher watcher : feed.watchers()) {
            if (watcher.progressNotify && !watcher.hadEvents) {
                due.add(watcher);
            }
            watcher.hadEvents = false;
        }
        if (!due.isEmpty()) {
            hub.askRevision(revision -> notifyProgress(due, revision));
        }
    }

    private void notifyProgress(List<Watcher> due, long revision) {
        for (Watcher watcher : due) {
            if (!watcher.gone && isSynced(watcher, revision)) {
                outbox.progress(watcher, revision);
            }
        }
    }

    /** Whether the watcher has all events up to {@code revision} and is not already past it. */
    private static boolean isSynced(Watcher watcher, long revision) {
        return watcher.mode == Watcher.Mode.SYNCED
                && revision >= watcher.startRevision
                && revision >= watcher.nextRevision - 1;
    }
}
