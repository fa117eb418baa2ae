package dev.akkad.member.watch;

import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The newest events in a ring, bounded in number and bytes. Previous values that watchers asked for count towards the
 * bytes. Each event has a position, which counts from 0 and is never used again.
 *
 * <p>The hub writes it, and the sessions read their {@link Span}s from it without a lock, so that no reader delays a
 * write. Only {@link #at} is for them.
 *
 * <p>Without this buffer a watcher could never catch up under steady writes: each time it had read up to the current
 * revision, there would be a newer one.
 */
final class RecentRevisions {
    static final int REVISIONS_MAX = 4096;
    static final long BYTES_MAX = 8L << 20;
    /** An event takes some 250 bytes of heap beside its key and value, and a transaction may have thousands. */
    static final int EVENTS_MAX = 65_536;
    /** Factor by which more revisions are kept while watchers wait for them, within the same limits otherwise. */
    static final int STRETCH = 4;

    private final int revisionsMax;
    private final long bytesMax;
    private final int eventsMax;
    private final @Nullable SharedEvent[] ring;
    private long first;
    private long end;
    private long bytes;
    private long addedBytes;
    private long newestRevision;
    private long droppedRevision;
    private long incompleteRevision;
    private boolean isStretched;
    private long scanned;
    private long walked;

    RecentRevisions(HeapPlan heap) {
        this(REVISIONS_MAX, Math.min(BYTES_MAX, heap.recentEventBytes()), (int)
                Math.min(EVENTS_MAX, heap.recentEventBytes() / WatchEvent.OBJECT_BYTES));
    }

    RecentRevisions(int revisionsMax, long bytesMax) {
        this(revisionsMax, bytesMax, EVENTS_MAX);
    }

    private RecentRevisions(int revisionsMax, long bytesMax, int eventsMax) {
        this.eventsMax = Math.max(1, eventsMax);
        this.revisionsMax = revisionsMax;
        this.bytesMax = bytesMax;
        this.ring = new SharedEvent[Integer.highestOneBit(2 * this.eventsMax - 1)];
    }

    /** Null if the event has been dropped. A message of the hub must have named the position. */
    @Nullable
    SharedEvent at(long position) {
        SharedEvent event = ring[slot(position)];
        return event != null && event.position == position ? event : null;
    }

    private SharedEvent retained(long position) {
        return Objects.requireNonNull(at(position));
    }

    private int slot(long position) {
        return (int) position & ring.length - 1;
    }

    /** The position of the next event. */
    long end() {
        return end;
    }

    int revisionsMax() {
        return revisionsMax;
    }

    long heapBytes() {
        return bytes + WatchEvent.OBJECT_BYTES * (end - first);
    }

    /** The heap of all events that were ever added. */
    long addedBytes() {
        return addedBytes;
    }

    /** Events that take no more of the heap than this do not displace each other. */
    long roomBytes() {
        return Math.min(bytesMax, (long) WatchEvent.OBJECT_BYTES * eventsMax);
    }

    /** The revision of the last event that was dropped; 0 = none. */
    long droppedRevision() {
        return droppedRevision;
    }

    /** The revision of the last event that was added. */
    long newestRevision() {
        return newestRevision;
    }

    /** The number of events that {@link #loadPrevKvs} has scanned so far. */
    long scanned() {
        return scanned;
    }

    /** The number of revisions that {@link #loadPrevKvs} has looked at so far. */
    long walked() {
        return walked;
    }

    /** Adds up the keys and values that are retained, independently of the running count. Walks the whole buffer. */
    long recount() {
        long retained = 0;
        for (long position = first; position < end; position++) {
            retained += retained(position).retained().bytes();
        }
        return retained;
    }

    /** Keeps more revisions while watchers wait: writes continue, and reading them from the store costs far more. */
    void stretch(boolean watchersWait) {
        isStretched = watchersWait;
    }

    /** @param event whose position is {@link #end} */
    void add(SharedEvent event) {
        if (end - first == eventsMax) {
            dropOldest();
        }
        ring[slot(end++)] = event;
        long size = event.bytes();
        bytes += size;
        addedBytes += WatchEvent.OBJECT_BYTES + size;
        newestRevision = event.revision();
        trim();
    }

    /** Notes that some events of this revision are not added. */
    void lacks(long revision) {
        incompleteRevision = revision;
    }

    private void trim() {
        long oldestKept = newestRevision + 1 - (long) (isStretched ? STRETCH : 1) * revisionsMax;
        while (first < end && (bytes > bytesMax || retained(first).revision() < oldestKept)) {
            dropOldest();
        }
    }

    private void dropOldest() {
        SharedEvent oldest = retained(first);
        ring[slot(first++)] = null;
        bytes -= oldest.bytes();
        droppedRevision = oldest.revision();
    }

    /** Whether every event from {@code revision} on is here. */
    boolean reachBackTo(long revision) {
        return revision > Math.max(droppedRevision, incompleteRevision);
    }

    /** The position of the first event from that revision on. */
    long positionOf(long revision) {
        long low = first;
        for (long high = end; low < high; ) {
            long middle = (low + high) >>> 1;
            if (retained(middle).revision() < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** All events from that revision on, which the buffer must {@link #reachBackTo}. */
    Span since(long revision) {
        long start = positionOf(revision);
        return new Span(
                this,
                WatcherGroup.NONE,
                start,
                end,
                revision,
                newestRevision,
                newestRevision + 1 - revision,
                end - start);
    }

    /**
     * Loads the previous values of a watcher's events from {@code fromRevision} on. It ends early if they displace the
     * first of those events. The cost depends on the revisions missed, not on the buffer's size.
     */
    void loadPrevKvs(EventSelection selection, long fromRevision, Function<Event, @Nullable KeyValue> prevKvs) {
        long revision = 0;
        for (long position = positionOf(fromRevision); position < end && reachBackTo(fromRevision); position++) {
            SharedEvent event = retained(position);
            walked += event.revision() == revision ? 0 : 1;
            revision = event.revision();
            scanned++;
            if (selection.accepts(event.event)) {
                bytes += event.loadPrevKv(prevKvs);
                trim();
            }
        }
    }
}
