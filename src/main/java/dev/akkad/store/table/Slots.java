package dev.akkad.store.table;

import dev.akkad.machine.mvcc.Revision;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Where a table's records are, and their checksums: 16 bytes for each, in the order of their revisions.
 *
 * <p>Only a writer adds to them, on its own {@link #fork}. That shares the arrays but fills cells beyond this count, so
 * readers need no lock and a failed write leaves no trace.
 */
final class Slots {
    private static final int TOMBSTONE = Integer.MIN_VALUE;

    private int[] lowerMains = new int[0];

    /** The upper halves of the main revisions; null while all are 0. */
    private int @Nullable [] upperMains;

    private int[] subs = new int[0];

    /** With the bit {@link #TOMBSTONE}. */
    private int[] ends = new int[0];

    private int[] checksums = new int[0];
    private int count;

    Slots fork() {
        Slots fork = new Slots();
        fork.lowerMains = lowerMains;
        fork.upperMains = upperMains;
        fork.subs = subs;
        fork.ends = ends;
        fork.checksums = checksums;
        fork.count = count;
        return fork;
    }

    void add(long main, long sub, boolean tombstone, int checksum, int blockBytes) {
        if (sub != (int) sub || count > 0 && compare(count - 1, main, sub) >= 0) {
            throw outOfOrder(new Revision(main, sub));
        }
        if (count == ends.length) {
            resize(Math.max(64, 2 * count));
        }
        int upperMain = (int) (main >>> Integer.SIZE);
        if (upperMain != 0 && upperMains == null) {
            upperMains = new int[ends.length];
        }
        if (upperMains != null) {
            upperMains[count] = upperMain;
        }
        lowerMains[count] = (int) main;
        subs[count] = (int) sub;
        ends[count] = (begin(count) + blockBytes) | (tombstone ? TOMBSTONE : 0);
        checksums[count] = checksum;
        count++;
    }

    static IllegalArgumentException outOfOrder(Revision revision) {
        return new IllegalArgumentException(revision + " (expected: above the one before, with a sub of 32 bits)");
    }

    void trim() {
        resize(count);
    }

    private void resize(int length) {
        lowerMains = Arrays.copyOf(lowerMains, length);
        upperMains = upperMains == null ? null : Arrays.copyOf(upperMains, length);
        subs = Arrays.copyOf(subs, length);
        ends = Arrays.copyOf(ends, length);
        checksums = Arrays.copyOf(checksums, length);
    }

    int count() {
        return count;
    }

    /** The offset of a record's block; for {@link #count}, the end of the last. */
    int begin(int slot) {
        return slot == 0 ? 0 : ends[slot - 1] & ~TOMBSTONE;
    }

    boolean isTombstone(int slot) {
        return (ends[slot] & TOMBSTONE) != 0;
    }

    int checksum(int slot) {
        return checksums[slot];
    }

    int sub(int slot) {
        return subs[slot];
    }

    long main(int slot) {
        long lower = Integer.toUnsignedLong(lowerMains[slot]);
        return upperMains == null ? lower : ((long) upperMains[slot] << Integer.SIZE) | lower;
    }

    Revision revision(int slot) {
        return new Revision(main(slot), subs[slot]);
    }

    int compare(int slot, Revision revision) {
        return compare(slot, revision.main(), revision.sub());
    }

    private int compare(int slot, long main, long sub) {
        int byMain = Long.compare(main(slot), main);
        return byMain != 0 ? byMain : Long.compare(subs[slot], sub);
    }

    /** The first slot at or after {@code revision}; {@link #count} if there is none. */
    int ceiling(Revision revision) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(middle, revision) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
