package dev.akkad.mvcc;

import java.util.Arrays;
import java.util.Comparator;

/**
 * Sorts histories by key with few memory accesses per key, to speed up a restart.
 *
 * <p>Sorting a million keys takes twenty million comparisons, each with a cache miss or two. Instead, the bytes after
 * the common prefix are packed into a word together with the history's position, and the words are sorted. Runs of
 * equal words are then sorted recursively by the following bytes.
 *
 * <pre>
 * k/bb k/a k/ba  ⇒  shared "k/"; words (bb,0) (a,1) (ba,2)  ⇒  (a,1) (ba,2) (bb,0)
 * </pre>
 */
final class KeySort {
    /** Below this size a plain comparison sort is as fast. */
    private static final int FEW = 32;
    /** Bounds the recursion for adversarial keys that share one more chunk at each level. */
    private static final int DEPTH_MAX = 64;

    private static final int RADIX_BITS = 11;
    private static final int RADIX = 1 << RADIX_BITS;

    private static final Comparator<KeyHistory> BY_KEY = Comparator.comparing(KeyHistory::key);

    private KeySort() {}

    /** Sorts in place. */
    static void sort(KeyHistory[] histories) {
        sort(histories, 0, histories.length, 0);
    }

    private static void sort(KeyHistory[] histories, int from, int to, int depth) {
        if (to - from < FEW || depth == DEPTH_MAX) {
            Arrays.sort(histories, from, to, BY_KEY);
            return;
        }
        int placeBits = Integer.SIZE - Integer.numberOfLeadingZeros(to - from - 1);
        long placeMask = (1L << placeBits) - 1;
        long[] words = sorted(words(histories, from, to, placeMask), placeBits);
        KeyHistory[] before = Arrays.copyOfRange(histories, from, to);
        int begin = 0;
        for (int i = 0; i < words.length; i++) {
            histories[from + i] = before[(int) (words[i] & placeMask)];
            if (i > begin && (words[i] ^ words[begin]) >>> placeBits != 0) {
                sort(histories, from + begin, from + i, depth + 1);
                begin = i;
            }
        }
        // If all words are equal, a key ends here and was padded; fall back to comparing whole keys.
        sort(histories, from + begin, to, begin == 0 ? DEPTH_MAX : depth + 1);
    }

    /** A radix sort: linear, and its few short loops are compiled long before those of {@code Arrays.sort}. */
    private static long[] sorted(long[] words, int placeBits) {
        if (words.length < RADIX) {
            Arrays.sort(words);
            return words;
        }
        long[] source = words;
        long[] target = new long[words.length];
        for (int shift = placeBits; shift < Long.SIZE; shift += RADIX_BITS) {
            distribute(source, target, shift);
            long[] free = source;
            source = target;
            target = free;
        }
        return source;
    }

    /** One stable pass, by the digit at {@code shift}. */
    private static void distribute(long[] source, long[] target, int shift) {
        int[] next = new int[RADIX + 1];
        for (long word : source) {
            next[digit(word, shift) + 1]++;
        }
        for (int digit = 1; digit < RADIX; digit++) {
            next[digit] += next[digit - 1];
        }
        for (long word : source) {
            target[next[digit(word, shift)]++] = word;
        }
    }

    private static int digit(long word, int shift) {
        return (int) ((word ^ Long.MIN_VALUE) >>> shift) & (RADIX - 1);
    }

    private static long[] words(KeyHistory[] histories, int from, int to, long placeMask) {
        // A loop of its own, so that the processor overlaps its cache misses.
        byte[][] keys = new byte[to - from][];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = histories[from + i].key().unsafeArray();
        }
        int shared = sharedLength(keys);
        long[] words = new long[keys.length];
        for (int i = 0; i < words.length; i++) {
            words[i] = Separators.word(keys[i], shared) & ~placeMask | i;
        }
        return words;
    }

    private static int sharedLength(byte[][] keys) {
        byte[] pattern = keys[0];
        int shared = pattern.length;
        for (int i = 1; i < keys.length && shared > 0; i++) {
            byte[] key = keys[i];
            int mismatch = Arrays.mismatch(pattern, 0, shared, key, 0, Math.min(shared, key.length));
            shared = mismatch < 0 ? shared : mismatch;
        }
        return shared;
    }
}
