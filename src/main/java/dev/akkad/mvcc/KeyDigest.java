package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * A cache-friendly summary of one tree node's sorted keys: their common prefix, and the next eight bytes of each. The
 * keys of a node are neighbours, so these bytes almost always distinguish them; that saves a cache miss per comparison.
 *
 * <p>Immutable. It does not hold the keys: the caller passes a lookup function, which is used only to break ties.
 */
final class KeyDigest {
    private final Bytes prefix;
    /** Big endian with the top bit flipped, so that signed comparison gives unsigned byte order. */
    private final long[] words;

    private KeyDigest(Bytes prefix, long[] words) {
        this.prefix = prefix;
        this.words = words;
    }

    /** @param keys ascending, at least one */
    static KeyDigest of(int size, IntFunction<Bytes> keys) {
        // A loop of its own, so that the processor overlaps its cache misses.
        Bytes[] all = new Bytes[size];
        Arrays.setAll(all, keys);
        Bytes prefix = sharedPrefix(all[0], all[size - 1]);
        long[] words = new long[size];
        for (int i = 0; i < size; i++) {
            // A long key is part of its leaf's array, and only these bytes of it are copied.
            int end = Math.min(all[i].length(), prefix.length() + Long.BYTES);
            words[i] = word(all[i].copyOfRange(prefix.length(), end).unsafeArray(), 0);
        }
        return new KeyDigest(prefix, words);
    }

    /** Returns a copy without the key at {@code at}. */
    KeyDigest without(int at) {
        long[] fewer = Arrays.copyOf(words, words.length - 1);
        System.arraycopy(words, at + 1, fewer, at, fewer.length - at);
        return new KeyDigest(prefix, fewer);
    }

    /** Index of the first key that is not below {@code key}; the number of keys when there is none. */
    int ceiling(Bytes key, IntFunction<Bytes> keys) {
        if (!key.startsWith(prefix)) {
            return key.compareTo(prefix) < 0 ? 0 : words.length;
        }
        long word = word(key.unsafeArray(), prefix.length());
        int low = 0;
        int high = words.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long there = words[middle];
            if (there < word || there == word && keys.apply(middle).compareTo(key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static Bytes sharedPrefix(Bytes first, Bytes last) {
        int mismatch = Arrays.mismatch(first.unsafeArray(), last.unsafeArray());
        return first.copyOfRange(0, mismatch < 0 ? first.length() : mismatch);
    }

    /** Eight bytes starting at {@code from}, zero-padded, encoded like {@link #words}. */
    static long word(byte[] bytes, int from) {
        long word = 0;
        int end = Math.min(bytes.length, from + Long.BYTES);
        for (int i = from; i < end; i++) {
            word |= (bytes[i] & 0xffL) << (56 - 8 * (i - from));
        }
        return word ^ Long.MIN_VALUE;
    }
}
