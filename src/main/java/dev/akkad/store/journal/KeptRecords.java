package dev.akkad.store.journal;

import static dev.akkad.base.Checks.check;

import java.util.Arrays;

/**
 * Raft index and checksum of every record the journal keeps, by sequence: 12 bytes a record, so that dropping a
 * prefix needs no read.
 */
public final class KeptRecords {
    private long[] indexes = new long[64];
    private int[] checksums = new int[64];
    private int head;
    private int count;
    private long first;

    KeptRecords(long first) {
        this.first = first;
    }

    public long first() {
        return first;
    }

    public long last() {
        return first + count - 1;
    }

    public void add(long raftIndex, int checksum) {
        if (count == indexes.length) {
            grow();
        }
        int slot = slot(count);
        indexes[slot] = raftIndex;
        checksums[slot] = checksum;
        count++;
    }

    public int checksum(long sequence) {
        check(sequence >= first && sequence <= last(), "record %d of %d..%d", sequence, first, last());
        return checksums[slot((int) (sequence - first))];
    }

    /** The first sequence below {@code end} whose record has an index above {@code compactedTo}; else {@code end}. */
    public long firstAbove(long compactedTo, long end) {
        long sequence = first;
        while (sequence < end && indexes[slot((int) (sequence - first))] <= compactedTo) {
            sequence++;
        }
        return sequence;
    }

    /** Forgets the records before {@code newFirst}. */
    public void dropBefore(long newFirst) {
        check(newFirst >= first && newFirst <= last() + 1, "drop before %d of %d..%d", newFirst, first, last());
        while (first < newFirst) {
            head = (head + 1) & (indexes.length - 1);
            count--;
            first++;
        }
    }

    private int slot(int offset) {
        return (head + offset) & (indexes.length - 1);
    }

    private void grow() {
        int capacity = indexes.length;
        long[] moreIndexes = Arrays.copyOf(indexes, capacity * 2);
        int[] moreChecksums = Arrays.copyOf(checksums, capacity * 2);
        for (int offset = 0; offset < count; offset++) {
            moreIndexes[offset] = indexes[slot(offset)];
            moreChecksums[offset] = checksums[slot(offset)];
        }
        indexes = moreIndexes;
        checksums = moreChecksums;
        head = 0;
    }
}
