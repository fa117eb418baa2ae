package dev.akkad.member.watch;

import dev.akkad.heap.HeapPlan;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.watch.HubReply.WatcherEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest revisions, without gaps, bounded in number and bytes. Previous values that watchers asked for count
 * towards the bytes.
 *
 * <p>Without this buffer a watcher could never catch up under steady writes: each time it had read up to the current
 * revision, there would be a newer one.
 */
final class RecentRevisions {
    static final int REVISIONS_MAX = 4096;
    static final long BYTES_MAX = 8L << 20;
    /** An event takes some 250 bytes of heap beside its key and value, and a transaction may have thousands. */
    static final int EVENTS_MAX = 65_536;
    /** Factor by which more revisions are kept while joins are queued, within the same byte limit. */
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
    private final long eventsMax;
    private final Deque<Recent> revisions = new ArrayDeque<>();
    private long bytes;
    private long eventCount;
    private boolean isStretched;
    private long scanned;
    private long walked;

    RecentRevisions(HeapPlan heap) {
        this(
                REVISIONS_MAX,
                Math.min(BYTES_MAX, heap.recentEventBytes()),
                Math.min(EVENTS_MAX, heap.recentEventBytes() / WatchEvent.OBJECT_BYTES));
    }

    RecentRevisions(int revisionsMax, long bytesMax) {
        this(revisionsMax, bytesMax, EVENTS_MAX);
    }

    private RecentRevisions(int revisionsMax, long bytesMax, long eventsMax) {
        this.eventsMax = eventsMax;
        this.revisionsMax = revisionsMax;
        this.bytesMax = bytesMax;
    }

    long bytes() {
        return bytes;
    }

    /** The number of events that {@link #select} has scanned so far. */
    long scanned() {
        return scanned;
    }

    /** The number of revisions that {@link #select} has looked at so far. */
    long walked() {
        return walked;
    }

    /** Adds up the keys and values that are retained, independently of {@link #bytes}. Walks the whole buffer. */
    long recount() {
        long retained = 0;
        for (Recent recent : revisions) {
            for (SharedEvent event : recent.events) {
                retained += event.retained().bytes();
            }
        }
        return retained;
    }

    /** Keeps more revisions while joins are queued: writes continue, and reading them from the store costs far more. */
    void stretch(boolean joinsWait) {
        isStretched = joinsWait;
    }

    /** Whether more than {@code count} events are here from that revision on; takes at most as many steps. */
    boolean hasMoreThan(int count, long fromRevision) {
        long events = 0;
        for (Iterator<Recent> newest = revisions.descendingIterator(); newest.hasNext() && events <= count; ) {
            Recent recent = newest.next();
            if (recent.revision < fromRevision) {
                break;
            }
            events += recent.events.size();
        }
        return events > count;
    }

    void add(long revision, List<SharedEvent> events) {
        Recent recent = new Recent(revision, events);
        revisions.addLast(recent);
        eventCount += events.size();
        weigh(recent);
        trim();
    }

    /** For a revision that is not added, because there must be no gap. */
    void clear() {
        revisions.clear();
        bytes = 0;
        eventCount = 0;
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
        while (revisions.size() > (isStretched ? STRETCH : 1) * revisionsMax
                || bytes > bytesMax
                || eventCount > eventsMax) {
            Recent oldest = revisions.removeFirst();
            bytes -= oldest.bytes;
            eventCount -= oldest.events.size();
        }
    }

    /** Whether every revision from {@code revision} to the newest is here; false if the buffer is empty. */
    boolean reachBackTo(long revision) {
        Recent oldest = revisions.peekFirst();
        return oldest != null && oldest.revision <= revision;
    }

    /**
     * One watcher's events from {@code fromRevision} on, which must be in the buffer. The cost depends on the revisions
     * missed, not on the buffer's size.
     *
     * @return null if they are too large to send at once
     */
    @Nullable
    List<WatcherEvents> select(long ticket, EventSelection selection, long fromRevision) {
        Deque<Recent> missed = new ArrayDeque<>();
        for (Iterator<Recent> newest = revisions.descendingIterator(); newest.hasNext(); ) {
            Recent recent = newest.next();
            walked++;
            if (recent.revision >= fromRevision) {
                missed.addFirst(recent);
                scanned += recent.events.size();
            } else {
                break;
            }
        }
        List<WatcherEvents> selected = new ArrayList<>();
        long selectedBytes = 0;
        for (Recent recent : missed) {
            List<WatchEvent> events = List.of();
            for (SharedEvent event : recent.events) {
                if (selection.accepts(event.event())) {
                    events = join(events, event.asList(selection.prevKv()));
                    selectedBytes += event.bytes();
                }
                if (selectedBytes > bytesMax) {
                    break;
                }
            }
            if (selection.prevKv()) {
                weigh(recent);
            }
            if (selectedBytes > bytesMax) {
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

    /** Concatenates. Returns {@code one} itself if {@code before} is empty, the usual case, so that it stays shared. */
    static List<WatchEvent> join(List<WatchEvent> before, List<WatchEvent> one) {
        if (before.isEmpty()) {
            return one;
        }
        List<WatchEvent> joined = before instanceof ArrayList ? before : new ArrayList<>(before);
        joined.addAll(one);
        return joined;
    }
}
