package dev.akkad.member.watch;

import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.watch.HubReply.WatcherEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest revisions, without a gap, bounded in number and bytes; the former values that watchers have asked for
 * count as well.
 *
 * <p>Without them a watcher that catches up under steady writes would never arrive: each time it has read up to the
 * current revision there is a newer one.
 */
final class RecentRevisions {
    static final int REVISIONS_MAX = 4096;
    static final long BYTES_MAX = 8L << 20;
    /** So many times more revisions are kept while joins wait, within the same bytes. */
    private static final int STRETCH = 4;

    private static final class Recent {
        private final long revision;
        private final List<SharedEvent> events;
        private long bytes;

        Recent(long revision, List<SharedEvent> events) {
            this.revision = revision;
            this.events = events;
        }
    }

    private final int revisionsMax;
    private final long bytesMax;
    private final Deque<Recent> revisions = new ArrayDeque<>();
    private long bytes;
    private boolean isStretched;
    private long scanned;

    RecentRevisions() {
        this(REVISIONS_MAX, BYTES_MAX);
    }

    RecentRevisions(int revisionsMax, long bytesMax) {
        this.revisionsMax = revisionsMax;
        this.bytesMax = bytesMax;
    }

    long bytes() {
        return bytes;
    }

    /** Events that {@link #select} has looked at so far. */
    long scanned() {
        return scanned;
    }

    /** Writes go on while joins wait; what those have missed costs far more to read from the store. */
    void stretch(boolean joinsWait) {
        isStretched = joinsWait;
    }

    /** Whether more than {@code eventsMax} events are here from that revision on; takes at most as many steps. */
    boolean hasMoreThan(int eventsMax, long fromRevision) {
        long events = 0;
        for (Iterator<Recent> newest = revisions.descendingIterator(); newest.hasNext() && events <= eventsMax; ) {
            Recent recent = newest.next();
            if (recent.revision < fromRevision) {
                break;
            }
            events += recent.events.size();
        }
        return events > eventsMax;
    }

    void add(long revision, List<SharedEvent> events) {
        Recent recent = new Recent(revision, events);
        revisions.addLast(recent);
        weigh(recent);
        trim();
    }

    private void weigh(Recent recent) {
        long size = 0;
        for (SharedEvent event : recent.events) {
            size += event.bytes();
        }
        bytes += size - recent.bytes;
        recent.bytes = size;
    }

    private void trim() {
        while (revisions.size() > (isStretched ? STRETCH : 1) * revisionsMax || bytes > bytesMax) {
            bytes -= revisions.removeFirst().bytes;
        }
    }

    /** Whether every revision from {@code revision} to the newest is here; there must be one. */
    boolean reachBackTo(long revision) {
        Recent oldest = revisions.peekFirst();
        return oldest != null && oldest.revision <= revision;
    }

    /**
     * What one watcher wants of the revisions from {@code fromRevision} on, which are here. Costs what these are, not
     * what is kept.
     *
     * @return null when that is more than may be told at once
     */
    @Nullable
    List<WatcherEvents> select(long ticket, EventSelection selection, long fromRevision) {
        Deque<Recent> missed = new ArrayDeque<>();
        for (Iterator<Recent> newest = revisions.descendingIterator(); newest.hasNext(); ) {
            Recent recent = newest.next();
            if (recent.revision < fromRevision) {
                break;
            }
            missed.addFirst(recent);
            scanned += recent.events.size();
        }
        List<WatcherEvents> selected = new ArrayList<>();
        long told = 0;
        for (Recent recent : missed) {
            List<WatchEvent> events = List.of();
            for (SharedEvent event : recent.events) {
                if (selection.accepts(event.event())) {
                    events = join(events, event.asList(selection.prevKv()));
                    told += event.bytes();
                }
                if (told > bytesMax) {
                    break;
                }
            }
            if (selection.prevKv()) {
                weigh(recent);
            }
            if (told > bytesMax) {
                trim();
                return null;
            }
            if (!events.isEmpty()) {
                selected.add(new WatcherEvents(ticket, recent.revision, events));
            }
        }
        trim();
        return selected;
    }

    /** {@code one} itself when it is the first, which is nearly always and keeps it shared. */
    static List<WatchEvent> join(List<WatchEvent> before, List<WatchEvent> one) {
        if (before.isEmpty()) {
            return one;
        }
        List<WatchEvent> joined = before instanceof ArrayList ? before : new ArrayList<>(before);
        joined.addAll(one);
        return joined;
    }
}
