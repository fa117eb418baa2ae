package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.PrimitiveIterator;
import org.jspecify.annotations.Nullable;

/**
 * Deletes compacted revisions, in steps small enough to run between requests.
 *
 * <p>One pass over the deleted keys, and then over the unsettled ones, finds their obsolete revisions. They are deleted
 * from the store one by one, oldest first, so a crash in between leaves a history without gaps, and the next start
 * repeats the pass. They leave the index last, because a concurrent hash learns from it which stored revisions to omit.
 */
final class Compaction {
    /** Examining this many keys costs about as much as deleting one revision from the store. */
    private static final int KEYS_PER_REVISION = 8;

    /** The obsolete revisions of one key; {@code left} is at the next one to delete. */
    private record Obsolete(Bytes key, int handle, int count, KeyHistory.Prefix left) {}

    private final KeyIndex index;
    private final RevisionStore store;
    private final long revision;

    private final Deque<Bytes> deleted = new ArrayDeque<>();

    /** Where the search for deleted keys goes on; null once it has ended. */
    private @Nullable Bytes searchFrom;

    /**
     * Taken after that search, which misses a key that is put again meanwhile. Keys that first change later have
     * nothing to drop, and could keep the pass from ending.
     */
    private PrimitiveIterator.@Nullable OfInt handles;

    private @Nullable Obsolete obsolete;
    private long removed;

    Compaction(KeyIndex index, RevisionStore store, long revision, boolean hasDeleted) {
        this.index = index;
        this.store = store;
        this.revision = revision;
        this.searchFrom = hasDeleted ? Bytes.EMPTY : null;
    }

    long revision() {
        return revision;
    }

    /** Revisions removed so far. */
    long removed() {
        return removed;
    }

    /** Removes up to about {@code revisionsMax} revisions. @return whether there is more to do */
    boolean step(int revisionsMax, SizeListener sizes) {
        long budget = (long) revisionsMax * KEYS_PER_REVISION;
        while (budget > 0) {
            if (obsolete != null) {
                removeNext(obsolete, sizes);
                budget -= KEYS_PER_REVISION;
            } else if (!deleted.isEmpty()) {
                budget -= Math.max(1, KEYS_PER_REVISION * dropIfSettled(deleted.remove(), sizes));
            } else if (searchFrom != null) {
                deleted.addAll(index.deletedFrom(searchFrom));
                searchFrom = deleted.isEmpty() ? null : deleted.getLast().successor();
            } else if (handles == null) {
                handles = index.unsettled().handles().stream().iterator();
            } else if (handles.hasNext()) {
                examine(handles.nextInt());
                budget--;
            } else {
                return false;
            }
        }
        return true;
    }

    /** In one step, so that no request finds a packable history attached. Returns how many revisions that removed. */
    private int dropIfSettled(Bytes key, SizeListener sizes) {
        KeyHistory history = Objects.requireNonNull(index.find(key));
        int count = history.isPackable() ? history.droppable(revision) : 0;
        if (count > 0) {
            KeyHistory.Prefix left = history.prefix(count);
            do {
                removeFirst(key, left, sizes);
            } while (left.advance());
            index.dropFirst(history, count);
        }
        return count;
    }

    private void examine(int handle) {
        KeyHistory history = index.unsettled().require(handle);
        int count = history.droppable(revision);
        obsolete = count == 0 ? null : new Obsolete(history.key(), handle, count, history.prefix(count));
    }

    private void removeFirst(Bytes key, KeyHistory.Prefix left, SizeListener sizes) {
        if (!left.isFirstTombstone()) {
            sizes.onRemoved(key, () -> store.recordBytes(left.first()));
        }
        store.deleteRevision(left.first(), left.isFirstTombstone());
        removed++;
    }

    private void removeNext(Obsolete of, SizeListener sizes) {
        removeFirst(of.key(), of.left(), sizes);
        if (!of.left().advance()) {
            index.dropFirst(of.handle(), of.count());
            obsolete = null;
        }
    }
}
