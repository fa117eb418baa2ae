package dev.akkad.machine.mvcc;

import java.util.Arrays;

/**
 * A stable sort of keys that reads each key only a few times, to speed up a restart.
 *
 * <p>Sorting a million keys takes twenty million comparisons. Instead, the bytes after the common prefix are packed
 * into a word together with the key's position, and the words are sorted. Runs of equal words are then sorted
 * recursively by the following bytes.
 *
 * <pre>
 * k/bb k/a k/ba  ⇒  shared "k/"; words (bb,0) (a,1) (ba,2)  ⇒  (a,1) (ba,2) (bb,0)
 * </pre>
 */
final class KeySort {
    /** Below this size an insertion sort is as fast. */
    private static final int FEW = 12;

    /** Bounds the recursion for adversarial keys that share one more chunk at each level. */
    private static final int DEPTH_MAX = 64;

    private static final int RADIX_BITS = 11;
    private static final int RADIX = 1 << RADIX_BITS;

    private final byte[] keys;
    private final int[] bounds;
    private final int[] order;

    private KeySort(byte[] keys, int[] bounds, int count) {
        this.keys = keys;
        this.bounds = bounds;
        this.order = new int[count];
        Arrays.setAll(order, index -> index);
    }

    /** The keys' indexes in key order. @param bounds key i is from {@code bounds[i]} to {@code bounds[i + 1]} */
    static int[] order(byte[] keys, int[] bounds, int count) {
        KeySort sort = new KeySort(keys, bounds, count);
        sort.sort(0, count, 0);
        return sort.order;
    }

    private void sort(int from, int to, int depth) {
        if (to - from < FEW) {
            sortByInsertion(from, to);
            return;
        }
        if (depth == DEPTH_MAX) {
            sortByComparison(from, to);
            return;
        }
        int placeBits = Integer.SIZE - Integer.numberOfLeadingZeros(to - from - 1);
        long placeMask = (1L << placeBits) - 1;
        long[] words = sorted(words(from, to, placeMask), placeBits);

        int[] before = Arrays.copyOfRange(order, from, to);
        int begin = 0;
        for (int i = 0; i < words.length; i++) {
            order[from + i] = before[(int) (words[i] & placeMask)];
            if ((words[i] ^ words[begin]) >>> placeBits != 0) {
                sort(from + begin, from + i, depth + 1);
                begin = i;
            }
        }
        // If all words are equal, a key ends here and was padded; fall back to comparing whole keys.
        sort(from + begin, to, begin == 0 ? DEPTH_MAX : depth + 1);
    }

    private void sortByInsertion(int from, int to) {
        for (int next = from + 1; next < to; next++) {
            int key = order[next];
            int at = next;
            for (; at > from && compare(order[at - 1], key) > 0; at--) {
                order[at] = order[at - 1];
            }
            order[at] = key;
        }
    }

    private int compare(int a, int b) {
        return Arrays.compareUnsigned(keys, bounds[a], bounds[a + 1], keys, bounds[b], bounds[b + 1]);
    }

    private void sortByComparison(int from, int to) {
        Integer[] indexes = new Integer[to - from];
        Arrays.setAll(indexes, i -> order[from + i]);
        Arrays.sort(indexes, this::compare);
        for (int i = 0; i < indexes.length; i++) {
            order[from + i] = indexes[i];
        }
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

    private long[] words(int from, int to, long placeMask) {
        int shared = sharedLength(from, to);
        long[] words = new long[to - from];
        for (int i = 0; i < words.length; i++) {
            int key = order[from + i];
            words[i] = Separators.word(keys, bounds[key] + shared, bounds[key + 1]) & ~placeMask | i;
        }
        return words;
    }

    private int sharedLength(int from, int to) {
        int pattern = bounds[order[from]];
        int shared = bounds[order[from] + 1] - pattern;
        for (int i = from + 1; i < to && shared > 0; i++) {
            int begin = bounds[order[i]];
            int end = Math.min(begin + shared, bounds[order[i] + 1]);
            int mismatch = Arrays.mismatch(keys, pattern, pattern + shared, keys, begin, end);
            shared = mismatch < 0 ? shared : mismatch;
        }
        return shared;
    }
}
