package dev.akkad.differ;

import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import java.util.ArrayList;
import java.util.List;

/**
 * What one watch received, revision by revision. How revisions were batched into responses is up to the server; that
 * none is split, repeated or late is checked here.
 *
 * <p>Guarded by the lock of the {@link WatchLog} it belongs to.
 */
final class Told {
    /** All events of one revision. */
    record Change(long revision, List<Event> events) {
        Change {
            events = List.copyOf(events);
        }

        @Override
        public String toString() {
            return "revision " + revision + ": " + events.stream().map(Text::of).toList();
        }
    }

    final long watchId;
    final List<Change> changes = new ArrayList<>();
    /** The revisions of progress notifications. */
    final List<Long> notices = new ArrayList<>();

    /** The revision up to which the server has reported progress. */
    private long promised;
    /** Set when it was cancelled for being behind the compaction; 0 = not. */
    long compactRevision;

    Told(long watchId) {
        this.watchId = watchId;
    }

    long last() {
        return changes.isEmpty() ? 0 : changes.get(changes.size() - 1).revision();
    }

    /** @return what is wrong with it, or an empty string */
    String take(WatchResponse response) {
        long last = last();
        if (response.getEvents(0).getKv().getModRevision() <= last) {
            return "revision " + response.getEvents(0).getKv().getModRevision() + " is split, repeated or late";
        }
        List<Event> gathered = new ArrayList<>();
        for (Event event : response.getEventsList()) {
            long revision = event.getKv().getModRevision();
            if (revision < last) {
                return "revision " + revision + " after revision " + last;
            }
            if (revision > last) {
                close(last, gathered);
                last = revision;
            }
            gathered.add(event);
        }
        close(last, gathered);
        return response.getHeader().getRevision() < last
                ? "header at " + response.getHeader().getRevision() + ", events up to " + last
                : "";
    }

    /** Records reported progress up to {@code revision}. */
    void promise(long revision) {
        promised = Math.max(promised, revision);
    }

    /** Whether the response has events at or before the reported progress. */
    boolean broken(WatchResponse response) {
        return response.getEvents(0).getKv().getModRevision() <= promised;
    }

    private void close(long revision, List<Event> gathered) {
        if (!gathered.isEmpty()) {
            changes.add(new Change(revision, gathered));
            gathered.clear();
        }
    }
}
