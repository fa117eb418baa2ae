package dev.akkad.bench;

import java.util.SplittableRandom;

/**
 * A pool of random bytes from which values are sliced at random offsets, so no store gains by compression.
 *
 * @param pool read only
 */
@SuppressWarnings("ArrayRecordComponent") // Millions of values are cut from it: no copies.
record Values(byte[] pool, int length) {
    private static final int OFFSETS = 1 << 16;

    static Values of(int length) {
        byte[] pool = new byte[OFFSETS + length];
        new SplittableRandom(length).nextBytes(pool);
        return new Values(pool, length);
    }

    int offset(SplittableRandom random) {
        return random.nextInt() & OFFSETS - 1;
    }
}
