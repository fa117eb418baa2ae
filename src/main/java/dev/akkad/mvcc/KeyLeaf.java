package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import java.lang.invoke.VarHandle;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A leaf of the {@link KeyTree}. Most keys are <em>settled</em>: their history is one put. They are {@link PackedKeys}
 * and no objects, so the garbage collector does not walk them, and a reader gets a new history for each. Only the other
 * keys have a history that stays, in {@link UnsettledKeys}.
 *
 * <p>Overwriting a key changes its leaf in place, because a copy for each put would fill the old generation. First
 * {@link #attach} gives the key a history. A reader that misses it sees the packed put, which is right for every
 * revision that was published before. After a compaction, {@link #settleInPlace} writes the new put over the packed
 * one. A reader that was reading just then finds {@link #overwrites} changed, and reads again; it never waits for the
 * writer.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes
final class KeyLeaf implements KeyTree.Node {
    /** Each new key copies the array, so a leaf of long keys has fewer. */
    private static final int BYTES_MAX = 8 << 10;

    private static final int USUAL_BYTES = 2 << 10;

    private final byte[] packed;
    private final int count;

    /** The keys that are not deleted. */
    private volatile int live;

    /** {@link #live} holds from this revision on. It is raised before that changes. */
    private volatile long liveSince;

    private volatile int overwrites;

    private KeyLeaf(byte[] packed, int count, int live, long liveSince) {
        this.packed = packed;
        this.count = count;
        this.live = live;
        this.liveSince = liveSince;
    }

    /** @param revision none of the puts is after it */
    static KeyLeaf ofSettled(byte[] packed, int count, long revision) {
        return new KeyLeaf(packed, count, count, revision);
    }

    /** Takes the keys of one leaf, in order. */
    static final class Builder {
        private final PackedKeys.Writer writer = new PackedKeys.Writer(USUAL_BYTES);
        private final UnsettledKeys unsettled;
        private int count;
        private int live;
        private long liveSince;
        private long liveBytes;

        Builder(UnsettledKeys unsettled) {
            this.unsettled = unsettled;
        }

        void add(KeyPiece piece) {
            writer.add(piece);
            KeyHistory history = piece.isPut() ? null : unsettled.require(piece.handle);
            liveSince = Math.max(liveSince, history == null ? piece.main : history.lastMain());
            live += history == null || history.isLive() ? 1 : 0;
            liveBytes += history == null ? piece.size : history.liveBytes();
            count++;
        }

        /** It leaves room for inserts. */
        boolean isFull() {
            return count >= KeyTree.FILL || writer.length() >= BYTES_MAX / 2;
        }

        FilledLeaf build() {
            KeyLeaf leaf = new KeyLeaf(writer.finish(), count, live, liveSince);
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

    @Nullable
    KeyHistory find(Bytes key, KeyTree tree) {
        PackedKeys.Cursor at = cursor();
        return at.seek(key) ? history(at, tree) : null;
    }

    /** Null if a compaction has removed the key, and so replaced this leaf. */
    private @Nullable KeyHistory history(PackedKeys.Cursor at, KeyTree tree) {
        while (true) {
            int before = overwrites;
            if (at.isAttached()) {
                return tree.resolve(at.handle(), at.key());
            }
            KeyHistory unpacked = at.history();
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
        at.attach(handle);
    }

    /** An attached key was deleted at this revision, or put again after a delete. */
    void recount(long main, boolean isDeleted) {
        liveSince = main;
        live += isDeleted ? -1 : 1;
    }

    /** Packs an attached history that is one put again. Returns false, and changes nothing, if the put is too long. */
    boolean settleInPlace(KeyHistory history) {
        PackedKeys.Cursor at = cursor();
        Checks.check(at.seek(history.key()) && at.isAttached(), "the key is not attached here");
        byte[] put = PackedKeys.Writer.putOf(history);
        if (!at.hasRoomFor(put)) {
            return false;
        }
        liveSince = Math.max(liveSince, history.firstMain());
        // One count is enough: a reader that comes later finds the history, which is detached last.
        overwrites++;
        VarHandle.storeStoreFence();
        at.settle(put);
        return true;
    }

    @Override
    public KeyTree.Grown with(KeyHistory settled, UnsettledKeys unsettled) {
        PackedKeys.Cursor at = cursor();
        int added = at.seek(settled.key()) ? 0 : 1;
        int index = at.index();
        PackedKeys.Writer writer = PackedKeys.Writer.before(at, settled.key());
        writer.add(KeyPiece.ofPut(settled));
        if (added == 0) {
            at.next();
        }
        KeyLeaf leaf = new KeyLeaf(
                writer.finishWith(at), count + added, live + added, Math.max(liveSince, settled.firstMain()));
        boolean fits = leaf.count <= KeyTree.FANOUT && (leaf.packed.length <= BYTES_MAX || leaf.count == 1);
        return fits ? new KeyTree.Grown(leaf, null) : leaf.split(index, unsettled);
    }

    @Override
    public @Nullable KeyLeaf without(Bytes key) {
        PackedKeys.Cursor at = cursor();
        Checks.check(at.seek(key) && at.isAttached(), "the key is not attached here");
        PackedKeys.Writer writer = PackedKeys.Writer.before(at, key);
        at.next();
        return count == 1 ? null : new KeyLeaf(writer.finishWith(at), count - 1, live, liveSince);
    }

    private KeyTree.Grown split(int addedAt, UnsettledKeys unsettled) {
        int cut = count > KeyTree.FANOUT ? KeyTree.cut(addedAt, count) : count / 2;
        Builder left = new Builder(unsettled);
        Builder right = new Builder(unsettled);
        KeyPiece piece = new KeyPiece();
        for (PackedKeys.Cursor at = cursor(); at.nextInto(piece); ) {
            (at.index() < cut ? left : right).add(piece);
        }
        FilledLeaf first = left.build();
        return new KeyTree.Grown(first.leaf(), right.build().after(first));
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
            KeyHistory history = history(at, tree);
            if (history != null && !visitor.test(history)) {
                return false;
            }
        }
        return true;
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
            if (at.isAttached()) {
                KeyHistory history = tree.resolve(at.handle(), key.copyOfKey());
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
