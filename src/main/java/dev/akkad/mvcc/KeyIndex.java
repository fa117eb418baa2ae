package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The history of every key, in key order. One thread writes; any thread may read without a lock.
 *
 * <p>Keys may be added or removed during a scan. They are invisible at the reader's revision either way, so it does not
 * matter whether the scan sees them.
 */
final class KeyIndex {
    /**
     * The histories that are more than a single put. Compactions and hashes visit only these, so their cost follows the
     * writes and not the number of keys.
     */
    private final Queue<KeyHistory> changed = new ConcurrentLinkedQueue<>();

    private final KeyTree tree;
    private final AtomicLong size = new AtomicLong();
    /** Writer thread only. */
    private long changedCount;

    KeyIndex() {
        this(new KeyHistory[0]);
    }

    /** Builds an index from histories in any order; sorts the array in place. */
    KeyIndex(KeyHistory[] histories) {
        for (KeyHistory history : histories) {
            if (!history.isSinglePut()) {
                addChanged(history);
            }
        }
        KeySort.sort(histories);
        this.tree = KeyTree.of(histories);
        size.set(histories.length);
    }

    /** The number of histories. */
    long size() {
        return size.get();
    }

    @Nullable
    KeyHistory find(Bytes key) {
        return tree.find(key);
    }

    /** Adds the history of a key's first put. */
    void add(KeyHistory history) {
        tree.add(history);
        size.incrementAndGet();
    }

    void append(KeyHistory history, Revision revision, boolean tombstone) {
        if (history.isSinglePut()) {
            addChanged(history);
        }
        history.append(revision, tombstone);
    }

    private void addChanged(KeyHistory history) {
        changed.add(history);
        changedCount++;
    }

    /** Drops a key's oldest revisions. @param position of {@link #changed}, which has just returned the history */
    void dropFirst(KeyHistory history, int count, Iterator<KeyHistory> position) {
        history.dropFirst(count);
        if (history.isEmpty()) {
            tree.remove(history.key());
            size.decrementAndGet();
        }
        if (history.isEmpty() || history.isSinglePut()) {
            position.remove();
            changedCount--;
        }
    }

    /** The histories that are more than a single put, in the order they became so; it may see those added later. */
    Iterator<KeyHistory> changed() {
        return changed.iterator();
    }

    long changedCount() {
        return changedCount;
    }

    /** Visits what a reader at {@code atMain} sees of {@code range}, in key order, until the visitor returns false. */
    void visit(KeyRange range, long atMain, VersionVisitor visitor) {
        within(range, history -> {
            KeyVersion version = history.versionAt(atMain);
            return version == null || visitor.visit(version);
        });
    }

    void visitWithDeleted(KeyRange range, long atMain, VersionVisitor visitor) {
        within(range, history -> {
            List<KeyVersion> last = history.changes(atMain, 1);
            return last.isEmpty() || visitor.visit(last.get(0));
        });
    }

    boolean anySurvives(KeyRange range, long atMain) {
        return !within(range, history -> !history.survives(atMain));
    }

    long count(KeyRange range, long atMain) {
        long[] count = {0};
        within(range, history -> {
            count[0] += history.isLiveAt(atMain) ? 1 : 0;
            return true;
        });
        return count[0];
    }

    /** @return false if the visitor stopped the scan */
    private boolean within(KeyRange range, Predicate<KeyHistory> visitor) {
        if (range.isSingle()) {
            KeyHistory history = tree.find(range.key());
            return history == null || visitor.test(history);
        }
        if (range.isOpenEnded()) {
            return tree.visit(range.key(), null, visitor);
        }
        return range.key().compareTo(range.end()) >= 0 || tree.visit(range.key(), range.end(), visitor);
    }
}
