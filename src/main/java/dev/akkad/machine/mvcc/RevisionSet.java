package dev.akkad.machine.mvcc;

/** A set of millions of revisions, as hashes of 64 bits. Its user must survive the rare false match. */
final class RevisionSet {
    private static final long FREE = 0;

    private long[] hashes = new long[16];
    private int size;

    /** The revision must be new. */
    void add(long main, long sub) {
        if (++size > hashes.length / 4 * 3) {
            long[] before = hashes;
            hashes = new long[2 * before.length];
            for (long hash : before) {
                if (hash != FREE) {
                    hashes[slotOf(hash)] = hash;
                }
            }
        }
        long hash = hash(main, sub);
        hashes[slotOf(hash)] = hash;
    }

    boolean contains(long main, long sub) {
        return hashes[slotOf(hash(main, sub))] != FREE;
    }

    int size() {
        return size;
    }

    private int slotOf(long hash) {
        int mask = hashes.length - 1;
        int slot = (int) hash & mask;
        while (hashes[slot] != FREE && hashes[slot] != hash) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private static long hash(long main, long sub) {
        return IndexCacheFormat.mix(IndexCacheFormat.mix(0, main), sub) | Long.MIN_VALUE;
    }
}
