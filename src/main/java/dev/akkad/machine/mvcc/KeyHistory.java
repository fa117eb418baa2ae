package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Every revision of one key, oldest first, divided into lifetimes; each delete ends a lifetime.
 *
 * <pre>
 * put(2) put(3) delete(4) put(5)  ⇒  [2, 3, 4†] [5];   compact(3) leaves [3, 4†] [5]; compact(5) leaves [5]
 * </pre>
 *
 * <p>One thread writes, any thread reads, without a lock. All revisions are in one append-only array, so
 * a reader that fixes its main revision first (see {@link Keyspace#revision}) finds everything up to it complete:
 * slots not yet used hold {@link Long#MAX_VALUE}, slots used meanwhile hold later revisions, and both are beyond it.
 * Compaction drops a prefix, by swapping in a shorter copy.
 *
 * <p>Layout: {@code [create of slot 0, version of slot 0, main 0, detail 0, main 1, detail 1 …]}. A detail is the sub
 * revision (upper half), a tombstone bit, and how many slots back the lifetime began (31 bits, saturating). That
 * gives create revision and version of every slot; only a lifetime whose beginning was dropped needs the first two
 * numbers. 16 bytes a revision, since a member keeps millions. For the same reason the upper 20 bits of the version
 * hold the size of the live value.
 */
final class KeyHistory {
    /** The headers of the history and its arrays, their padding, and its handle. */
    private static final int OBJECT_BYTES = 64;

    private static final int HEADER = 2;
    private static final int SLOT = 2;
    private static final long TOMBSTONE = 1L << 31;
    private static final int DISTANCE_MAX = Integer.MAX_VALUE;
    private static final int VERSION_BITS = 44;
    private static final long VERSION_MASK = (1L << VERSION_BITS) - 1;
    /** A size is a float without its sign and these bits: exact up to 8 KiB, and within 0.03 % above. */
    private static final int DROPPED_SIZE_BITS = 11;

    /** Without its wrapper, which would take 24 bytes more. */
    private final byte[] key;

    private volatile long[] cells;
    /** Slots in use; writer thread only. */
    private int size;

    private KeyHistory(byte[] key, long... cells) {
        this.key = key;
        this.cells = cells;
        this.size = (cells.length - HEADER) / SLOT;
    }

    private KeyHistory(byte[] key, long main, long sub, long create, long version, boolean tombstone) {
        this.key = key;
        int distance = tombstone ? 0 : distanceOf(version);
        this.cells = new long[] {create, version, main, detail(sub, tombstone, distance)};
        this.size = 1;
    }

    /** The history of a key put for the first time. */
    static KeyHistory createdAt(Bytes key, Revision revision) {
        return restored(key, revision, false, revision.main(), 1);
    }

    /** A history whose beginning may have been compacted away: it starts with the oldest revision still stored. */
    static KeyHistory restored(Bytes key, Revision revision, boolean tombstone, long create, long version) {
        return new KeyHistory(key.unsafeArray(), revision.main(), revision.sub(), create, version, tombstone);
    }

    /** The history of a settled key. */
    static KeyHistory ofPut(byte[] key, long main, long sub, long create, long version, int bytes) {
        KeyHistory history = new KeyHistory(key, main, sub, create, version, false);
        history.cells[1] |= rounded(bytes) << VERSION_BITS;
        return history;
    }

    /** The history of a deleted key that is packed. @param version 0 = the put is compacted */
    static KeyHistory ofDeleted(
            byte[] key, long main, long sub, long create, long version, long deleteMain, long deleteSub) {
        long tombstone = detail(deleteSub, true, 0);
        return version == 0
                ? new KeyHistory(key, 0, 0, deleteMain, tombstone)
                : new KeyHistory(
                        key, create, version, main, detail(sub, false, distanceOf(version)), deleteMain, tombstone);
    }

    private static int distanceOf(long version) {
        return (int) Math.min(version - 1, DISTANCE_MAX);
    }

    /** Must not be changed. */
    byte[] keyBytes() {
        return key;
    }

    Bytes key() {
        return Bytes.wrap(key);
    }

    // Writer thread only, or the thread that has just unpacked this history.

    void append(Revision revision, boolean tombstone) {
        long[] current = cells;
        int last = size - 1;
        if (!isBefore(current, last, revision)) {
            throw new AssertionError(
                    "revision " + revision + " of key " + key() + " is not after " + revisionOf(current, last));
        }
        boolean continues = !tombstone && !isTombstone(current, last);
        int distance = continues ? (int) Math.min(distance(current, last) + 1L, DISTANCE_MAX) : 0;
        if (HEADER + SLOT * size == current.length) {
            current = grown(current, tombstone);
        }
        int at = HEADER + SLOT * size;
        current[at + 1] = detail(revision.sub(), tombstone, distance);
        current[at] = revision.main();
        size++;
        cells = current;
    }

    /**
     * Appends what followed, of the same key. Returns false if its first version does not follow from the last here.
     */
    boolean extend(KeyHistory later) {
        long[] more = later.cells;
        int joint = size;
        for (int slot = 0; slot < later.size; slot++) {
            append(revisionOf(more, slot), isTombstone(more, slot));
        }
        resize((int) later.liveBytes());
        return isTombstone(more, 0) || versionAt(cells, joint).equals(versionAt(more, 0));
    }

    boolean isLive() {
        return !isTombstone(cells, size - 1);
    }

    /** The newest version; the key must be live. */
    KeyVersion newest() {
        return versionAt(cells, size - 1);
    }

    /**
     * How many slots a compaction drops: all before the newest one at or below {@code compactMain}, and that one too if
     * it is an older tombstone.
     */
    int droppable(long compactMain) {
        int newest = find(cells, compactMain);
        if (newest < 0) {
            return 0;
        }
        // A tombstone exactly at the compacted revision stays, so that a watch from there on still sees the delete.
        boolean goesToo = isTombstone(cells, newest) && main(cells, newest) < compactMain;
        return goesToo ? newest + 1 : newest;
    }

    /** Drops the oldest {@code count} slots. */
    void dropFirst(int count) {
        long[] before = cells;
        int kept = size - count;
        long[] after = new long[HEADER + SLOT * kept];
        if (kept > 0) {
            after[0] = create(before, count);
            after[1] = version(before, count) | before[1] & ~VERSION_MASK;
            System.arraycopy(before, HEADER + SLOT * count, after, HEADER, SLOT * kept);
        }
        size = kept;
        cells = after;
    }

    /** Sets the size of the live version, 0 = none. @return by how much it has grown */
    long resize(int bytes) {
        long before = liveBytes();

        long[] current = cells;
        current[1] = rounded(bytes) << VERSION_BITS | current[1] & VERSION_MASK;
        return liveBytes() - before;
    }

    /** What {@link #liveBytes} returns for a version of this size. */
    static int asKept(int bytes) {
        return expanded(rounded(bytes));
    }

    private static int expanded(long rounded) {
        return (int) Float.intBitsToFloat((int) rounded << DROPPED_SIZE_BITS);
    }

    private static long rounded(int bytes) {
        return (long) Float.floatToRawIntBits((float) bytes) >>> DROPPED_SIZE_BITS;
    }

    long firstMain() {
        return main(cells, 0);
    }

    long lastMain() {
        return main(cells, size - 1);
    }

    long firstSub() {
        return sub(cells, 0);
    }

    long lastSub() {
        return sub(cells, size - 1);
    }

    long firstCreate() {
        return create(cells, 0);
    }

    /** 0 for a tombstone. */
    long firstVersion() {
        return isTombstone(cells, 0) ? 0 : version(cells, 0);
    }

    long liveBytes() {
        return expanded(cells[1] >>> VERSION_BITS);
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Whether a leaf can hold it without an object: it is a put, a tombstone, or a put and its tombstone. */
    boolean isPackable() {
        return size == 1 || size == 2 && !isTombstone(cells, 0) && !isLive();
    }

    long heapBytes() {
        return OBJECT_BYTES + key.length + (long) Long.BYTES * cells.length;
    }

    /** The oldest {@code count} revisions, at least one. */
    Prefix prefix(int count) {
        return new Prefix(cells, count);
    }

    /** A cursor over the oldest revisions of a history; later changes of the history do not affect it. */
    static final class Prefix implements RevisionCursor {
        private final long[] cells;
        private final int count;
        private int slot;
        private Revision first;

        private Prefix(long[] cells, int count) {
            this.cells = cells;
            this.count = count;
            this.first = revisionOf(cells, 0);
        }

        @Override
        public Revision first() {
            return first;
        }

        boolean isFirstTombstone() {
            return isTombstone(cells, slot);
        }

        @Override
        public boolean advance() {
            if (slot + 1 == count) {
                return false;
            }
            first = revisionOf(cells, ++slot);
            return true;
        }
    }

    // Any thread: read the volatile array once, then use only that reference.

    /** 0 if there are more revisions. An array of one slot never changes, because an append replaces it. */
    int sizeOfSinglePut() {
        long[] seen = cells;
        return seen.length == HEADER + SLOT ? expanded(seen[1] >>> VERSION_BITS) : 0;
    }

    boolean isLiveAt(long atMain) {
        long[] seen = cells;
        int slot = find(seen, atMain);
        return slot >= 0 && !isTombstone(seen, slot);
    }

    /** Its last {@code limit} changes up to {@code atMain}, newest first; a deletion has version 0. */
    List<KeyVersion> changes(long atMain, int limit) {
        long[] seen = cells;
        List<KeyVersion> changes = new ArrayList<>();
        for (int slot = find(seen, atMain); slot >= 0 && changes.size() < limit; slot--) {
            changes.add(
                    isTombstone(seen, slot)
                            ? new KeyVersion(key(), revisionOf(seen, slot), 0, 0)
                            : versionAt(seen, slot));
        }
        return changes;
    }

    /**
     * Visits its changes of the main revisions [from, to), newest first; returns false if the visitor has stopped
     * it.
     */
    boolean visitChanges(long fromMain, long toMain, Predicate<Revision> visitor) {
        long[] seen = cells;
        for (int slot = find(seen, toMain - 1); slot >= 0 && main(seen, slot) >= fromMain; slot--) {
            if (!visitor.test(revisionOf(seen, slot))) {
                return false;
            }
        }
        return true;
    }

    /** Visits the puts that readers from {@code oldestMain} to {@code atMain} see, and tells which is live there. */
    void visitPuts(long oldestMain, long atMain, BiConsumer<KeyVersion, Boolean> visitor) {
        long[] seen = cells;
        int last = find(seen, atMain);
        for (int slot = Math.max(0, find(seen, oldestMain)); slot <= last; slot++) {
            if (!isTombstone(seen, slot)) {
                visitor.accept(versionAt(seen, slot), slot == last);
            }
        }
    }

    /** Whether the key is live at {@code atMain}, and was not deleted in that very revision before it was put again. */
    boolean survives(long atMain) {
        long[] seen = cells;
        int slot = find(seen, atMain);
        boolean isReborn = slot > 0 && isTombstone(seen, slot - 1) && main(seen, slot - 1) == atMain;
        return slot >= 0 && !isTombstone(seen, slot) && !isReborn;
    }

    /** The version that a reader at {@code atMain} sees, or null when the key does not exist there. */
    @Nullable
    KeyVersion versionAt(long atMain) {
        long[] seen = cells;
        int slot = find(seen, atMain);
        return slot < 0 || isTombstone(seen, slot) ? null : versionAt(seen, slot);
    }

    /** The revisions up to {@code upToMain}, except the put that a reader at {@code atMain} sees; null if none. */
    @Nullable
    Prefix hidden(long upToMain, long atMain) {
        long[] seen = cells;
        int last = find(seen, upToMain);
        boolean isLastVisible = last >= 0 && last == find(seen, atMain) && !isTombstone(seen, last);
        int count = isLastVisible ? last : last + 1;
        return count == 0 ? null : new Prefix(seen, count);
    }

    private KeyVersion versionAt(long[] seen, int slot) {
        return new KeyVersion(key(), revisionOf(seen, slot), create(seen, slot), version(seen, slot));
    }

    /** The last slot with main ≤ {@code atMain}, or −1. Unused slots are beyond every revision. */
    private static int find(long[] cells, long atMain) {
        int low = 0;
        int high = (cells.length - HEADER) / SLOT - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (main(cells, middle) <= atMain) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return high;
    }

    /** By no more than a tombstone needs, so that the cost of a delete follows from the number of its keys. */
    private static long[] grown(long[] cells, boolean tombstone) {
        int slots = (cells.length - HEADER) / SLOT;
        int more = tombstone ? 1 : 1 + Math.max(slots / 8, Math.min(slots / 3, 8));
        long[] grown = Arrays.copyOf(cells, HEADER + SLOT * (slots + more));
        Arrays.fill(grown, cells.length, grown.length, Long.MAX_VALUE);
        return grown;
    }

    private static boolean isBefore(long[] cells, int slot, Revision revision) {
        long main = main(cells, slot);
        return main < revision.main() || main == revision.main() && sub(cells, slot) < revision.sub();
    }

    private static Revision revisionOf(long[] cells, int slot) {
        return new Revision(main(cells, slot), sub(cells, slot));
    }

    private static long main(long[] cells, int slot) {
        return cells[HEADER + SLOT * slot];
    }

    private static long sub(long[] cells, int slot) {
        return cells[HEADER + SLOT * slot + 1] >>> 32;
    }

    private static boolean isTombstone(long[] cells, int slot) {
        return (cells[HEADER + SLOT * slot + 1] & TOMBSTONE) != 0;
    }

    private static int distance(long[] cells, int slot) {
        return (int) cells[HEADER + SLOT * slot + 1] & DISTANCE_MAX;
    }

    private static long create(long[] cells, int slot) {
        int start = slot - distance(cells, slot);
        return start >= 0 ? main(cells, start) : cells[0];
    }

    private static long version(long[] cells, int slot) {
        int distance = distance(cells, slot);
        return slot >= distance ? distance + 1L : (cells[1] & VERSION_MASK) + slot;
    }

    private static long detail(long sub, boolean tombstone, int distance) {
        return sub << 32 | (tombstone ? TOMBSTONE : 0) | distance;
    }
}
