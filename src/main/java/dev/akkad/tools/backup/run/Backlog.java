package dev.akkad.tools.backup.run;

import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.daemon.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The changes of one connection that are received but not yet stored. Thread-safe. */
final class Backlog {
    private static final long BYTES_MAX = 64 << 20;
    private static final long OBJECT_BYTES = 16 << 20;
    private static final int EVENT_OVERHEAD_BYTES = 256;

    /** Why no more changes come. */
    enum End {
        /** What was received is still stored. */
        STOPPED,
        /** The same, and the cluster no longer has the next revision. */
        GAP,
        /** The changes do not belong to this generation. */
        DISCARDED
    }

    private record Entry(Change change, long bytes, Deadline due) {}

    private final Duration interval;
    private final Deque<Entry> entries = new ArrayDeque<>();

    /** When each revision was last seen to be the cluster's newest. */
    private final NavigableMap<Long, Instant> positions = new TreeMap<>();

    private long bytes;
    private long storedBytes;
    private long stored;
    private long awaited;
    private @Nullable End end;

    /** @param interval how long a change may wait for others */
    Backlog(long stored, Duration interval) {
        this.stored = stored;
        this.interval = interval;
    }

    synchronized boolean isFull() {
        return bytes >= BYTES_MAX;
    }

    synchronized void awaitRoom() throws InterruptedException {
        while (isFull() && end == null) {
            wait();
        }
    }

    synchronized void add(List<Change> changes) {
        if (end != null) {
            return;
        }
        Deadline due = Deadline.after(interval);
        for (Change change : changes) {
            long weight = change.getSerializedSize() + (long) EVENT_OVERHEAD_BYTES * change.getEventsCount();
            entries.add(new Entry(change, weight, due));
            bytes += weight;
        }
        notifyAll();
    }

    /** Waits until an object is due and returns its changes, which stay until they are stored. Empty at the end. */
    synchronized List<Change> awaitDue() throws InterruptedException {
        while (end == null && !isDue()) {
            wait(entries.isEmpty() ? 0 : entries.element().due().atMost(Long.MAX_VALUE));
        }
        List<Change> changes = new ArrayList<>();
        long taken = 0;
        for (Iterator<Entry> all = entries.iterator(); all.hasNext() && taken < OBJECT_BYTES; ) {
            Entry entry = all.next();
            changes.add(entry.change());
            taken += entry.bytes();
        }
        return changes;
    }

    private boolean isDue() {
        return !entries.isEmpty()
                && (bytes >= OBJECT_BYTES
                        || entries.element().due().isOver()
                        || awaited > stored && entries.getLast().change().getRevision() >= awaited);
    }

    synchronized void storedUpTo(long revision) {
        while (!entries.isEmpty() && entries.element().change().getRevision() <= revision) {
            Entry entry = entries.remove();
            bytes -= entry.bytes();
            storedBytes += entry.bytes();
            stored = entry.change().getRevision();
        }
        positions
                .headMap(Objects.requireNonNullElse(positions.floorKey(stored), 0L))
                .clear();
        notifyAll();
    }

    /** Has the changes up to this revision stored without delay; returns false if the backlog ends before. */
    synchronized boolean awaitStored(long revision) throws InterruptedException {
        awaited = revision;
        notifyAll();
        while (stored < revision && !(end != null && entries.isEmpty())) {
            wait();
        }
        return stored >= revision;
    }

    synchronized void end(End reason) {
        if (reason == End.DISCARDED) {
            entries.clear();
        }
        end = end == null || reason == End.DISCARDED ? reason : end;
        notifyAll();
    }

    synchronized @Nullable End end() {
        return end;
    }

    synchronized long stored() {
        return stored;
    }

    synchronized long storedBytes() {
        return storedBytes;
    }

    synchronized void seen(Source.Position position) {
        positions.put(position.revision(), position.time());
    }

    /** The last moment at which the cluster had no later revision, if this connection saw one. */
    synchronized Optional<Instant> currentUntil(long revision) {
        return Optional.ofNullable(positions.floorEntry(revision)).map(Map.Entry::getValue);
    }

    /** The newest revision that this connection has seen, and when it last did. */
    synchronized Optional<Map.Entry<Long, Instant>> lastSeen() {
        return Optional.ofNullable(positions.lastEntry());
    }
}
