package dev.akkad.machine.mvcc;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Merges the oldest revisions of many histories, as a binary heap. Most have only one, which is held as two numbers:
 * with an object for each, the next garbage collection would have to copy them all in one pause.
 */
final class RevisionHeap {
    private long[] mains = new long[1];
    private int[] subs = new int[1];

    /** Each at the revision that follows, or null. */
    private @Nullable RevisionCursor[] rests = new RevisionCursor[1];

    private int size;

    void add(RevisionCursor revisions) {
        if (size == mains.length) {
            mains = Arrays.copyOf(mains, 2 * size);
            subs = Arrays.copyOf(subs, 2 * size);
            rests = Arrays.copyOf(rests, 2 * size);
        }
        Revision first = revisions.first();
        siftUp(size++, first.main(), (int) first.sub(), revisions.advance() ? revisions : null);
    }

    boolean startsWith(long main, long sub) {
        return size > 0 && mains[0] == main && subs[0] == sub;
    }

    boolean startsBefore(long main, long sub) {
        return size > 0 && isBefore(0, main, sub);
    }

    int size() {
        return size;
    }

    /** Removes the lowest revision. */
    Revision remove() {
        Revision lowest = new Revision(mains[0], subs[0]);
        removeBefore(lowest.main(), lowest.sub() + 1);
        return lowest;
    }

    void removeBefore(long main, long sub) {
        while (startsBefore(main, sub)) {
            RevisionCursor rest = rests[0];
            removeFirst();
            if (rest != null) {
                add(rest);
            }
        }
    }

    /** Moves the hole down to a leaf, and fills it with the last element. */
    private void removeFirst() {
        size--;
        int hole = 0;
        for (int child = 1; child < size; child = 2 * hole + 1) {
            int lower = child + 1 < size && isBefore(child + 1, mains[child], subs[child]) ? child + 1 : child;
            set(hole, mains[lower], subs[lower], rests[lower]);
            hole = lower;
        }
        siftUp(hole, mains[size], subs[size], rests[size]);
    }

    private void siftUp(int from, long main, int sub, @Nullable RevisionCursor rest) {
        int hole = from;
        for (int parent = (hole - 1) / 2; hole > 0 && !isBefore(parent, main, sub); parent = (hole - 1) / 2) {
            set(hole, mains[parent], subs[parent], rests[parent]);
            hole = parent;
        }
        set(hole, main, sub, rest);
    }

    private void set(int at, long main, int sub, @Nullable RevisionCursor rest) {
        mains[at] = main;
        subs[at] = sub;
        rests[at] = rest;
    }

    private boolean isBefore(int at, long main, long sub) {
        return mains[at] < main || mains[at] == main && subs[at] < sub;
    }
}
