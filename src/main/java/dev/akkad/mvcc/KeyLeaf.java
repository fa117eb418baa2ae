package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.mvcc.KeyTree.Grown;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A leaf of the {@link KeyTree}. Most keys are <em>settled</em>: their history is one put. They are {@link PackedKeys}
 * and no objects, so the garbage collector does not walk them, and a reader gets a new history for each. Only the other
 * keys have a history that stays.
 *
 * <p>Overwriting a key changes its leaf in place, because a copy for each put would fill the old generation. First
 * {@link #attach} gives the key a history. A reader that misses it sees the packed put, which is right for every
 * revision that was published before. After a compaction, {@link #settleInPlace} writes the new put over the packed
 * one. A reader that was reading just then finds {@link #overwrites} changed, and reads again; it never waits for the
 * writer.
 */
final class KeyLeaf implements KeyTree.Node {
    /** Each new key copies the array, so a leaf of long keys has fewer. */
    private static final int BYTES_MAX = 8 << 10;

    private static final int USUAL_BYTES = 2 << 10;

    private static final VarHandle HISTORY = MethodHandles.arrayElementVarHandle(KeyHistory[].class);

    private final byte[] packed;
    private final int count;

    /** No packed put is newer. */
    private volatile long newestMain;

    /** By the index of the key; null if all keys are settled. */
    private volatile @Nullable KeyHistory @Nullable [] unsettled;

    private volatile int overwrites;

    private KeyLeaf(byte[] packed, int count, long newestMain, @Nullable KeyHistory @Nullable [] unsettled) {
        this.packed = packed;
        this.count = count;
        this.newestMain = newestMain;
        this.unsettled = unsettled;
    }

    /** Takes the histories of one leaf, in key order. */
    static final class Builder {
        private final PackedKeys.Writer writer = new PackedKeys.Writer(USUAL_BYTES);
        private final @Nullable KeyHistory[] unsettled = new KeyHistory[KeyTree.FANOUT];
        private int count;
        private long newestMain;

        void add(KeyHistory history) {
            writer.add(history);
            if (history.isSinglePut()) {
                newestMain = Math.max(newestMain, history.firstMain());
            } else {
                unsettled[count] = history;
            }
            count++;
        }

        /** It leaves room for inserts. */
        boolean isFull() {
            return count >= KeyTree.FILL || writer.length() >= BYTES_MAX / 2;
        }

        KeyLeaf build() {
            return new KeyLeaf(writer.finish(), count, newestMain, orNull(Arrays.copyOf(unsettled, count)));
        }
    }

    /** This leaf as the right neighbour of another. */
    KeyTree.Sibling after(KeyLeaf left) {
        return new KeyTree.Sibling(Separators.between(left.key(left.count - 1), key(0)), this);
    }

    private Bytes key(int index) {
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        while (at.index() < index) {
            at.next();
        }
        return at.key();
    }

    int size() {
        return count;
    }

    void forEachUnsettled(Consumer<KeyHistory> action) {
        @Nullable KeyHistory[] seen = unsettled;
        if (seen != null) {
            Arrays.stream(seen).filter(Objects::nonNull).forEach(action);
        }
    }

    @Nullable
    KeyHistory find(Bytes key) {
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        return at.seek(key) ? history(at) : null;
    }

    private KeyHistory history(PackedKeys.Cursor at) {
        while (true) {
            int before = overwrites;
            KeyHistory attached = attached(at.index());
            if (attached != null) {
                return attached;
            }
            KeyHistory unpacked = at.history();
            if (isUnchanged(before)) {
                return unpacked;
            }
        }
    }

    private @Nullable KeyHistory attached(int index) {
        @Nullable KeyHistory[] seen = unsettled;
        return seen == null ? null : (KeyHistory) HISTORY.getAcquire(seen, index);
    }

    /** Whether the puts that were read since {@link #overwrites} had this value are whole. */
    private boolean isUnchanged(int before) {
        VarHandle.acquireFence();
        return overwrites == before;
    }

    /** Makes this the history of a key that was settled. */
    void attach(KeyHistory history) {
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        Checks.check(at.seek(history.key()) && attached(at.index()) == null, "the key is not settled here");
        @Nullable KeyHistory[] histories = Objects.requireNonNullElseGet(unsettled, () -> new KeyHistory[count]);
        HISTORY.setRelease(histories, at.index(), history);
        unsettled = histories;
    }

    /** Packs an attached history that is one put again. Returns false, and changes nothing, if the put is too long. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes
    boolean settleInPlace(KeyHistory history) {
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        Checks.check(at.seek(history.key()) && attached(at.index()) != null, "the key is not attached here");
        byte[] put = PackedKeys.Writer.putOf(history);
        if (!at.hasRoomFor(put)) {
            return false;
        }
        // One count is enough: a reader that comes later finds the history, which is detached last.
        newestMain = Math.max(newestMain, history.firstMain());
        overwrites++;
        VarHandle.storeStoreFence();
        at.overwrite(put);

        @Nullable KeyHistory[] histories = Objects.requireNonNull(unsettled);
        HISTORY.setRelease(histories, at.index(), (KeyHistory) null);
        unsettled = orNull(histories);
        return true;
    }

    @Override
    public Grown with(KeyHistory settled) {
        KeyLeaf leaf = spliced(settled.key(), settled);
        boolean fits = leaf.count <= KeyTree.FANOUT && (leaf.packed.length <= BYTES_MAX || leaf.count == 1);
        return fits ? new Grown(leaf, null) : leaf.split(leaf.ceiling(settled.key()));
    }

    @Override
    public @Nullable KeyLeaf without(Bytes key) {
        return count == 1 ? null : spliced(key, null);
    }

    /** A copy in which the key has this put, or is absent. */
    private KeyLeaf spliced(Bytes key, @Nullable KeyHistory settled) {
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        int removed = at.seek(key) ? 1 : 0;
        int added = settled == null ? 0 : 1;
        int index = at.index();
        PackedKeys.Writer writer = PackedKeys.Writer.before(at, key);
        if (settled != null) {
            writer.add(settled);
        }
        if (removed > 0) {
            at.next();
        }
        byte[] spliced = writer.finishWith(at);

        @Nullable KeyHistory[] before = unsettled;
        @Nullable KeyHistory[] after = null;
        if (before != null) {
            after = new KeyHistory[count - removed + added];
            System.arraycopy(before, 0, after, 0, index);
            System.arraycopy(before, index + removed, after, index + added, count - index - removed);
            after = orNull(after);
        }
        return new KeyLeaf(
                spliced,
                count - removed + added,
                settled == null ? newestMain : Math.max(newestMain, settled.firstMain()),
                after);
    }

    private Grown split(int addedAt) {
        int cut = count > KeyTree.FANOUT ? KeyTree.cut(addedAt, count) : count / 2;
        Builder left = new Builder();
        Builder right = new Builder();
        List<KeyHistory> histories = histories();
        histories.subList(0, cut).forEach(left::add);
        histories.subList(cut, count).forEach(right::add);
        KeyLeaf first = left.build();
        return new Grown(first, right.build().after(first));
    }

    List<KeyHistory> histories() {
        List<KeyHistory> histories = new ArrayList<>(count);
        visitKeys(null, null, histories::add);
        return histories;
    }

    @Override
    public boolean visit(@Nullable Bytes from, @Nullable Bytes to, KeyTree.LeafVisitor visitor) {
        return visitor.visit(this, from, to);
    }

    /** Returns false if the visitor has stopped it. */
    boolean visitKeys(@Nullable Bytes from, @Nullable Bytes to, Predicate<KeyHistory> visitor) {
        int end = to == null ? count : ceiling(to);
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        for (at.seek(from == null ? Bytes.EMPTY : from); at.index() < end; at.next()) {
            if (!visitor.test(history(at))) {
                return false;
            }
        }
        return true;
    }

    /** The keys that exist at this revision. */
    int countKeys(@Nullable Bytes from, @Nullable Bytes to, long atMain) {
        int begin = from == null ? 0 : ceiling(from);
        int end = to == null ? count : ceiling(to);
        while (true) {
            int before = overwrites;
            int live = countKeys(begin, end, atMain);
            if (isUnchanged(before)) {
                return live;
            }
        }
    }

    private int countKeys(int begin, int end, long atMain) {
        boolean hasLaterPut = atMain < newestMain;
        if (unsettled == null && !hasLaterPut) {
            return end - begin;
        }
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        int live = 0;
        for (int i = 0; i < end; i++) {
            if (hasLaterPut) {
                at.skip();
            }
            KeyHistory history = attached(i);
            boolean isLive = history != null ? history.isLiveAt(atMain) : !hasLaterPut || at.main() <= atMain;
            live += i >= begin && isLive ? 1 : 0;
        }
        return live;
    }

    private int ceiling(Bytes key) {
        PackedKeys.Cursor at = new PackedKeys.Cursor(packed);
        at.seek(key);
        return at.index();
    }

    private static @Nullable KeyHistory @Nullable [] orNull(@Nullable KeyHistory[] histories) {
        for (KeyHistory history : histories) {
            if (history != null) {
                return histories;
            }
        }
        return null;
    }
}
