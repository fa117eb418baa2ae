package dev.akkad.mvcc;

import java.util.PrimitiveIterator;
import org.jspecify.annotations.Nullable;

/**
 * Deletes compacted revisions, in steps small enough to run between requests.
 *
 * <p>One pass over the changed keys finds their obsolete revisions. They are deleted from the store one by one, oldest
 * first, so a crash in between leaves a history without gaps, and the next start repeats the pass. They leave the index
 * last, because a concurrent hash learns from it which stored revisions to omit.
 */
final class Compaction {
    /** Examining this many keys costs about as much as deleting one revision from the store. */
    private static final int KEYS_PER_REVISION = 8;

    /** The obsolete revisions of one key; {@code left} is at the next one to delete. */
    private record Obsolete(int handle, int count, KeyHistory.Prefix left) {}

    private final KeyIndex index;
    private final RevisionStore store;
    private final long revision;

    /** Keys that first change during the pass have nothing to drop, and could keep it from ending. */
    private final PrimitiveIterator.OfInt handles;

    private @Nullable Obsolete obsolete;
    private long removed;

    Compaction(KeyIndex index, RevisionStore store, long revision) {
        this.index = index;
        this.store = store;
        this.revision = revision;
        this.handles = index.unsettled().handles().stream().iterator();
    }

    long revision() {
        return revision;
    }

    /** Revisions removed so far. */
    long removed() {
        return removed;
    }

    /** Removes up to about {@code revisionsMax} revisions. @return whether there is more to do */
    boolean step(int revisionsMax) {
        long budget = (long) revisionsMax * KEYS_PER_REVISION;
        while (budget > 0) {
            if (obsolete != null) {
                removeNext(obsolete);
                budget -= KEYS_PER_REVISION;
            } else if (handles.hasNext()) {
                examine(handles.nextInt());
                budget--;
            } else {
                return false;
            }
        }
        return true;
    }

    private void examine(int handle) {
        KeyHistory history = index.unsettled().require(handle);
        int count = history.droppable(revision);
        obsolete = count == 0 ? null : new Obsolete(handle, count, history.prefix(count));
    }

    private void removeNext(Obsolete of) {
        store.deleteRevision(of.left().first(), of.left().isFirstTombstone());
        removed++;
        if (!of.left().advance()) {
            index.dropFirst(of.handle(), of.count());
            obsolete = null;
        }
    }
}
