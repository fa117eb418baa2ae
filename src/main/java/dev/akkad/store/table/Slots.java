package dev.akkad.store.table;

import dev.akkad.mvcc.Revision;
import dev.akkad.mvcc.RevisionChecksum;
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

    void add(RevisionChecksum record, int blockBytes) {
        Revision revision = record.revision();
        if (revision.sub() != (int) revision.sub() || count > 0 && compare(count - 1, revision) >= 0) {
            throw outOfOrder(revision);
        }
        if (count == ends.length) {
            resize(Math.max(64, 2 * count));
        }
        int upperMain = (int) (revision.main() >>> Integer.SIZE);
        if (upperMain != 0 && upperMains == null) {
            upperMains = new int[ends.length];
        }
        if (upperMains != null) {
            upperMains[count] = upperMain;
        }
        lowerMains[count] = (int) revision.main();
        subs[count] = (int) revision.sub();
        ends[count] = (begin(count) + blockBytes) | (record.tombstone() ? TOMBSTONE : 0);
        checksums[count] = record.checksum();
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

    private long main(int slot) {
        long lower = Integer.toUnsignedLong(lowerMains[slot]);
        return upperMains == null ? lower : ((long) upperMains[slot] << Integer.SIZE) | lower;
    }

    Revision revision(int slot) {
        return new Revision(main(slot), subs[slot]);
    }

    int compare(int slot, Revision revision) {
        int byMain = Long.compare(main(slot), revision.main());
        return byMain != 0 ? byMain : Long.compare(subs[slot], revision.sub());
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
