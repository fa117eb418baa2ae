package dev.akkad.store.table;

import dev.akkad.mvcc.Revision;
import java.util.Arrays;

/**
 * Where a table's records are: 16 bytes for each, in the order of their revisions.
 *
 * <p>Only a writer adds to them, on its own {@link #fork}. That shares the arrays but fills cells beyond this count, so
 * readers need no lock and a failed write leaves no trace.
 */
final class Slots {
    private long[] mains = new long[0];
    private int[] subs = new int[0];
    private int[] ends = new int[0];
    private int count;

    Slots fork() {
        Slots fork = new Slots();
        fork.mains = mains;
        fork.subs = subs;
        fork.ends = ends;
        fork.count = count;
        return fork;
    }

    void add(Revision revision, int blockBytes) {
        if (revision.sub() != (int) revision.sub() || count > 0 && compare(count - 1, revision) >= 0) {
            throw outOfOrder(revision);
        }
        if (count == ends.length) {
            resize(Math.max(64, 2 * count));
        }
        mains[count] = revision.main();
        subs[count] = (int) revision.sub();
        ends[count] = begin(count) + blockBytes;
        count++;
    }

    static IllegalArgumentException outOfOrder(Revision revision) {
        return new IllegalArgumentException(revision + " (expected: above the one before, with a sub of 32 bits)");
    }

    void trim() {
        resize(count);
    }

    private void resize(int length) {
        mains = Arrays.copyOf(mains, length);
        subs = Arrays.copyOf(subs, length);
        ends = Arrays.copyOf(ends, length);
    }

    int count() {
        return count;
    }

    /** The offset of a record's block; for {@link #count}, the end of the last. */
    int begin(int slot) {
        return slot == 0 ? 0 : ends[slot - 1];
    }

    Revision revision(int slot) {
        return new Revision(mains[slot], subs[slot]);
    }

    int compare(int slot, Revision revision) {
        int byMain = Long.compare(mains[slot], revision.main());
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
