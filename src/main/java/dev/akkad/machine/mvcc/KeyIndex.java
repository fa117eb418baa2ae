package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The history of every key, in key order. One thread writes; any thread may read without a lock.
 *
 * <p>Keys may be added or removed during a scan. They are invisible at the reader's revision either way, so it does not
 * matter whether the scan sees them.
 */
final class KeyIndex {
    /** Keys that share a long prefix take many times more outside their leaf. */
    private static final int UNPACKED_BYTES_MAX = 256 << 10;

    /** Null once it is released. */
    private volatile @Nullable KeyTree tree;

    private final AtomicLong size = new AtomicLong();

    KeyIndex(LeafLevel leaves, UnsettledKeys unsettled) {

        this.tree = new KeyTree(leaves, unsettled);
        size.set(leaves.keys());
    }

    /** The number of histories. */
    long size() {
        return size.get();
    }

    /** Of a settled key, a copy; only {@link #append} makes a change of it take effect. */
    @Nullable
    KeyHistory find(Bytes key) {
        return tree().find(key);
    }

    /** Adds a key's first put. Later changes of this object do not reach the index. */
    void add(KeyHistory history) {
        tree().put(history);
        size.incrementAndGet();
    }

    /** @param history as {@link #find} has returned it since the last change of the index */
    void append(KeyHistory history, Revision revision, boolean tombstone) {
        tree().append(history, revision, tombstone);
    }

    /** Drops the oldest revisions of the history with this handle. */
    void dropFirst(int handle, int count) {
        KeyHistory history = unsettled().require(handle);
        long before = history.heapBytes();
        history.dropFirst(count);
        unsettled().resized(before, history.heapBytes());
        if (history.isEmpty()) {
            tree().remove(handle);
            size.decrementAndGet();
        } else if (history.isPackable()) {
            tree().settle(handle);
        }
    }

    /** The same for a settled key. @param history as for {@link #append} */
    void dropFirst(KeyHistory history, int count) {
        dropFirst(tree().attach(history), count);
    }

    /** Visits each key that is more or less than one put. It walks the leaves, because deleted keys have no handle. */
    void visitChanged(Consumer<KeyHistory> visitor) {
        KeyTree seen = tree();
        seen.visitLeaves(Bytes.EMPTY, null, (leaf, from, to) -> {
            if (leaf.hasChanged()) {
                leaf.visitChanged(null, seen, visitor);
            }
            return true;
        });
    }

    /** Visits the keys of an interval. It may skip the leaves in which each key is one put. */
    void visitHistories(KeyRange range, boolean skipsUnchanged, Consumer<KeyHistory> visitor) {
        KeyTree seen = tree();
        Predicate<KeyHistory> each = history -> {
            visitor.accept(history);
            return true;
        };
        seen.visitLeaves(
                range.key(),
                end(range),
                (leaf, from, to) -> (skipsUnchanged && !leaf.hasChanged()) || leaf.visitKeys(from, to, seen, each));
    }

    /** See {@link KeyLeaf#countSizes}. */
    void countSizes(KeyRange range, SizeCounter singles, Consumer<KeyHistory> others) {
        KeyTree seen = tree();
        seen.visitLeaves(range.key(), end(range), (leaf, from, to) -> {
            leaf.countSizes(from, to, seen, singles, others);
            return true;
        });
    }

    /** The next few deleted keys, of one leaf; empty if there are no more. Writer thread only. */
    List<Bytes> deletedFrom(Bytes first) {
        List<Bytes> keys = new ArrayList<>();
        long[] bytes = {0};
        tree().visitLeaves(first, null, (leaf, from, to) -> {
            if (leaf.hasDeleted()) {
                leaf.visitChanged(from, tree(), history -> {
                    if (!history.isLive() && bytes[0] < UNPACKED_BYTES_MAX) {
                        keys.add(history.key());
                        bytes[0] += history.keyBytes().length;
                    }
                });
            }
            return keys.isEmpty();
        });
        return keys;
    }

    /** Writer thread only. */
    IndexSize heapSize() {
        return new IndexSize(
                tree().heapBytes(), unsettled().heapBytes(), unsettled().slackBytes());
    }

    /** Frees its memory. Scans that have begun finish, and every later use throws. */
    void release() {
        tree = null;
    }

    private KeyTree tree() {
        KeyTree seen = tree;
        if (seen == null) {
            throw new IllegalStateException("the index is being replaced");
        }
        return seen;
    }

    /** Only for reading. */
    UnsettledKeys unsettled() {
        return tree().unsettled();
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
            KeyHistory history = tree().find(range.key());
            return history != null && history.isLiveAt(atMain) ? 1 : 0;
        }
        return range.isEmpty() ? 0 : tree().count(range.key(), end(range), atMain);
    }

    private static @Nullable Bytes end(KeyRange range) {
        return range.isOpenEnded() ? null : range.end();
    }

    /** @return false if the visitor stopped the scan */
    boolean within(KeyRange range, Predicate<KeyHistory> visitor) {
        if (range.isSingle()) {
            KeyHistory history = tree().find(range.key());
            return history == null || visitor.test(history);
        }
        return range.isEmpty() || tree().visit(range.key(), end(range), visitor);
    }

    /** See {@link Keyspace#changedParts}. */
    Optional<Collection<RevisionPart>> changedParts(
            KeyRange range, long fromMain, long toMain, long keysMax, int revisionsMax) {
        Map<Long, RevisionPart> found = new TreeMap<>();
        Predicate<Revision> add = change -> {
            found.merge(change.main(), new RevisionPart(change, change), RevisionPart::with);
            return found.size() <= revisionsMax;
        };
        long[] keysLeft = {keysMax};
        boolean isWhole = within(range, history -> keysLeft[0]-- > 0 && history.visitChanges(fromMain, toMain, add));
        return isWhole ? Optional.of(found.values()) : Optional.empty();
    }
}
