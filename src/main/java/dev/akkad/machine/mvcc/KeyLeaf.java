package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A leaf of the {@link KeyTree}. Most keys are <em>settled</em>: their history is one put, its tombstone, or both. They
 * are {@link PackedKeys} and no objects, so the garbage collector does not walk them, and a reader gets a new history
 * for each. Only the other keys have a history that stays, in {@link UnsettledKeys}.
 *
 * <p>Overwriting a key changes its leaf in place, because a copy for each put would fill the old generation. First
 * {@link #attach} gives the key a history. A reader that misses it sees the packed put, which is right for every
 * revision that was published before. After a compaction, {@link #settleInPlace} writes the new put over the packed
 * one. A reader that was reading just then finds {@link #overwrites} changed, and reads again; it never waits for the
 * writer.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes
final class KeyLeaf implements KeyTree.Node {
    /**
     * Each new key copies the array, so a leaf of long keys has fewer. The first key does not count, because it alone
     * holds the prefix that all may share.
     */
    private static final int BYTES_MAX = 8 << 10;

    private static final int USUAL_BYTES = 2 << 10;

    /** The leaf, its array and its separator without their contents, and its share of an inner node. */
    private static final int OBJECT_BYTES = 96;

    private final byte[] packed;
    private final int count;

    /** The keys that are not deleted. */
    private volatile int live;

    /** {@link #live} holds from this revision on. It is raised before that changes. */
    private volatile long liveSince;

    /** The keys that are more or less than one put. */
    private volatile int changed;

    private volatile int overwrites;

    private KeyLeaf(byte[] packed, int count, int live, int changed, long liveSince) {
        this.changed = changed;
        this.packed = packed;
        this.count = count;
        this.live = live;
        this.liveSince = liveSince;
    }

    /** @param revision none of the puts is after it */
    static KeyLeaf ofSettled(byte[] packed, int count, long revision) {
        return new KeyLeaf(packed, count, count, 0, revision);
    }

    /** Takes the keys of one leaf, in order. */
    static final class Builder {
        private final PackedKeys.Writer writer = new PackedKeys.Writer(USUAL_BYTES);
        private final UnsettledKeys unsettled;
        private int count;
        private int live;
        private long liveSince;
        private long liveBytes;
        private int changed;
        private int firstBytes;

        Builder(UnsettledKeys unsettled) {
            this.unsettled = unsettled;
        }

        void add(KeyPiece piece) {
            writer.add(piece);
            KeyHistory history = piece.isPacked() ? null : unsettled.require(piece.handle);
            liveSince =
                    Math.max(liveSince, history == null ? Math.max(piece.main, piece.deleteMain) : history.lastMain());
            live += (history == null ? !piece.isDeleted() : history.isLive()) ? 1 : 0;
            changed += history != null || piece.isDeleted() ? 1 : 0;
            firstBytes = count == 0 ? writer.length() : firstBytes;
            liveBytes += history == null ? piece.size : history.liveBytes();
            count++;
        }

        /** It leaves room for inserts. */
        boolean isFull() {
            return count >= KeyTree.FILL || writer.length() - firstBytes >= BYTES_MAX - BYTES_MAX / 8;
        }

        FilledLeaf build() {
            KeyLeaf leaf = new KeyLeaf(writer.finish(), count, live, changed, liveSince);
            return new FilledLeaf(leaf, writer.lastKey(), live, liveBytes);
        }
    }

    PackedKeys.Cursor cursor() {
        return new PackedKeys.Cursor(packed);
    }

    /** Must not be changed. */
    byte[] packed() {
        return packed;
    }

    int size() {
        return count;
    }

    boolean hasChanged() {
        return changed > 0;
    }

    boolean hasDeleted() {
        return live < count;
    }

    long heapBytes() {
        return OBJECT_BYTES + packed.length + IndexSize.slackOf(packed.length);
    }

    @Nullable
    KeyHistory find(Bytes key, KeyTree tree) {
        PackedKeys.Cursor at = cursor();
        return at.seek(key) ? history(at, at.key(), tree) : null;
    }

    /** Null if a compaction has removed the key, and so replaced this leaf. */
    private @Nullable KeyHistory history(PackedKeys.Cursor at, byte[] key, KeyTree tree) {
        while (true) {
            int before = overwrites;
            if (at.isAttached()) {
                return tree.resolve(at.handle(), key);
            }
            KeyHistory unpacked = at.history(key);
            if (isUnchanged(before)) {
                return unpacked;
            }
        }
    }

    /** Whether the puts that were read since {@link #overwrites} had this value are whole. */
    private boolean isUnchanged(int before) {
        VarHandle.acquireFence();
        return overwrites == before;
    }

    /** Gives a key that was settled the history with this handle. */
    void attach(Bytes key, int handle) {
        PackedKeys.Cursor at = cursor();
        Checks.check(at.seek(key) && !at.isAttached(), "the key is not settled here");
        changed += at.isDeleted() ? 0 : 1;
        at.attach(handle);
    }

    /** An attached key was deleted at this revision, or put again after a delete. */
    void recount(long main, boolean isDeleted) {
        liveSince = main;
        live += isDeleted ? -1 : 1;
    }

    /** Packs an attached history that is packable again. Returns false, and changes nothing, if it is too long. */
    boolean settleInPlace(KeyHistory history) {
        PackedKeys.Cursor at = cursor();
        Checks.check(at.seek(history.key()) && at.isAttached(), "the key is not attached here");
        byte[] put = PackedKeys.Writer.putOf(history);
        if (!at.hasRoomFor(put)) {
            return false;
        }
        liveSince = Math.max(liveSince, history.lastMain());
        // One count is enough: a reader that comes later finds the history, which is detached last.
        overwrites++;
        VarHandle.storeStoreFence();
        at.settle(put, !history.isLive());
        changed -= history.isLive() ? 1 : 0;
        return true;
    }

    @Override
    public KeyTree.Grown with(KeyHistory settled, KeyTree tree) {
        PackedKeys.Cursor at = cursor();
        int added = at.seek(settled.key()) ? 0 : 1;
        int index = at.index();
        PackedKeys.Writer writer = PackedKeys.Writer.before(at, settled.key());
        writer.add(KeyPiece.ofPackable(settled));
        if (added == 0) {
            at.next();
        }
        KeyLeaf leaf = new KeyLeaf(
                writer.finishWith(at),
                count + added,
                live + added,
                changed - (added == 0 && settled.isLive() ? 1 : 0),
                Math.max(liveSince, settled.lastMain()));
        tree.grow(leaf.heapBytes() - heapBytes());
        return leaf.count > KeyTree.FANOUT || leaf.isTooLong()
                ? leaf.split(index, tree)
                : new KeyTree.Grown(leaf, null);
    }

    private boolean isTooLong() {
        if (packed.length <= BYTES_MAX) {
            return false;
        }
        PackedKeys.Cursor first = cursor();
        first.next();
        return first.remaining() > BYTES_MAX;
    }

    @Override
    public @Nullable KeyLeaf without(Bytes key, KeyTree tree) {
        PackedKeys.Cursor at = cursor();
        Checks.check(at.seek(key) && at.isAttached(), "the key is not attached here");
        PackedKeys.Writer writer = PackedKeys.Writer.before(at, key);
        at.next();
        KeyLeaf rest = count == 1 ? null : new KeyLeaf(writer.finishWith(at), count - 1, live, changed - 1, liveSince);
        tree.grow((rest == null ? 0 : rest.heapBytes()) - heapBytes());
        return rest;
    }

    private KeyTree.Grown split(int addedAt, KeyTree tree) {
        int cut = count > KeyTree.FANOUT ? KeyTree.cut(addedAt, count) : count / 2;
        Builder left = new Builder(tree.unsettled());
        Builder right = new Builder(tree.unsettled());
        KeyPiece piece = new KeyPiece();
        for (PackedKeys.Cursor at = cursor(); at.nextInto(piece); ) {
            (at.index() < cut ? left : right).add(piece);
        }
        FilledLeaf first = left.build();
        FilledLeaf second = right.build();
        KeyTree.Sibling sibling = second.after(first);
        tree.grow(first.leaf().heapBytes() + second.leaf().heapBytes() + sibling.separator().length - heapBytes());
        return new KeyTree.Grown(first.leaf(), sibling);
    }

    @Override
    public boolean visit(@Nullable Bytes from, @Nullable Bytes to, KeyTree.LeafVisitor visitor) {
        return visitor.visit(this, from, to);
    }

    /** Returns false if the visitor has stopped it. */
    boolean visitKeys(@Nullable Bytes from, @Nullable Bytes to, KeyTree tree, Predicate<KeyHistory> visitor) {
        int end = to == null ? count : ceiling(to);
        PackedKeys.Cursor at = cursor();
        for (at.seek(from == null ? Bytes.EMPTY : from); at.index() < end; at.next()) {
            KeyHistory history = history(at, at.key(), tree);
            if (history != null && !visitor.test(history)) {
                return false;
            }
        }
        return true;
    }

    /** Counts the keys that are one put of a known size, and visits the others. Writer thread only. */
    void countSizes(
            @Nullable Bytes from, @Nullable Bytes to, KeyTree tree, SizeCounter singles, Consumer<KeyHistory> others) {
        int begin = from == null ? 0 : ceiling(from);
        int end = to == null ? count : ceiling(to);
        KeyPiece piece = new KeyPiece();
        for (PackedKeys.Cursor at = cursor(); at.nextInto(piece) && at.index() < end; ) {
            if (at.index() >= begin && !at.isChanged() && piece.size > 0) {
                singles.count(piece.keyLength, piece.size, true);
            } else if (at.index() >= begin) {
                others.accept(Objects.requireNonNull(history(at, piece.copyOfKey(), tree)));
            }
        }
    }

    /** Visits the keys that are more or less than one put, and makes no object for the others. */
    void visitChanged(@Nullable Bytes from, KeyTree tree, Consumer<KeyHistory> visitor) {
        int begin = from == null ? 0 : ceiling(from);
        KeyPiece key = new KeyPiece();
        for (PackedKeys.Cursor at = cursor(); at.nextKeyInto(key); ) {
            KeyHistory history = at.index() >= begin && at.isChanged() ? history(at, key.copyOfKey(), tree) : null;
            if (history != null) {
                visitor.accept(history);
            }
        }
    }

    /** The keys that exist at this revision. */
    int countKeys(@Nullable Bytes from, @Nullable Bytes to, KeyTree tree, long atMain) {
        int begin = from == null ? 0 : ceiling(from);
        int end = to == null ? count : ceiling(to);
        int seen = live; // before liveSince
        if (atMain >= liveSince && (seen == count || end - begin == count)) {
            return Math.min(seen, end - begin);
        }
        // Each page of a list counts the rest at an older revision, so this makes no object for a settled key.
        int found = 0;
        KeyPiece key = new KeyPiece();
        for (PackedKeys.Cursor at = cursor(); at.nextKeyInto(key) && at.index() < end; ) {
            found += at.index() >= begin && isLiveAt(atMain, at, key, tree) ? 1 : 0;
        }
        return found;
    }

    private boolean isLiveAt(long atMain, PackedKeys.Cursor at, KeyPiece key, KeyTree tree) {
        while (true) {
            int before = overwrites;
            if (at.isChanged()) {
                KeyHistory history = history(at, key.copyOfKey(), tree);
                return history != null && history.isLiveAt(atMain);
            }
            long main = at.main();
            if (isUnchanged(before)) {
                return main <= atMain;
            }
        }
    }

    private int ceiling(Bytes key) {
        PackedKeys.Cursor at = cursor();
        at.seek(key);
        return at.index();
    }
}
