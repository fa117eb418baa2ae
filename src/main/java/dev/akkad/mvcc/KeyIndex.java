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
     * The histories that are more than a single put, and so not settled. Compactions and hashes visit only these, so
     * their cost follows the writes and not the number of keys.
     */
    private final Queue<KeyHistory> changed = new ConcurrentLinkedQueue<>();

    private final KeyTree tree;
    private final AtomicLong size = new AtomicLong();
    /** Writer thread only. */
    private long changedCount;

    /** @param leaves in key order */
    KeyIndex(List<KeyLeaf> leaves) {
        this.tree = KeyTree.of(leaves);
        for (KeyLeaf leaf : leaves) {
            size.addAndGet(leaf.size());
            leaf.forEachUnsettled(this::addChanged);
        }
    }

    /** The number of histories. */
    long size() {
        return size.get();
    }

    /** Of a settled key, a copy; only {@link #append} makes a change of it take effect. */
    @Nullable
    KeyHistory find(Bytes key) {
        return tree.find(key);
    }

    /** Adds a key's first put. Later changes of this object do not reach the index. */
    void add(KeyHistory history) {
        tree.put(history);
        size.incrementAndGet();
    }

    /** @param history as {@link #find} has returned it since the last change of the index */
    void append(KeyHistory history, Revision revision, boolean tombstone) {
        if (history.isSinglePut()) {
            tree.attach(history);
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
        } else if (history.isSinglePut()) {
            tree.settle(history);
        }
        if (history.isEmpty() || history.isSinglePut()) {
            position.remove();
            changedCount--;
        }
    }

    /**
     * The histories that are more than a single put, later additions last; it may see those that are added meanwhile.
     */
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
        if (range.isSingle()) {
            KeyHistory history = tree.find(range.key());
            return history != null && history.isLiveAt(atMain) ? 1 : 0;
        }
        return range.isEmpty() ? 0 : tree.count(range.key(), end(range), atMain);
    }

    private static @Nullable Bytes end(KeyRange range) {
        return range.isOpenEnded() ? null : range.end();
    }

    /** @return false if the visitor stopped the scan */
    private boolean within(KeyRange range, Predicate<KeyHistory> visitor) {
        if (range.isSingle()) {
            KeyHistory history = tree.find(range.key());
            return history == null || visitor.test(history);
        }
        return range.isEmpty() || tree.visit(range.key(), end(range), visitor);
    }
}
