package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.Arrays;

/**
 * What lies between the children of one inner node of the {@link KeyTree}: separator i is above every key of child i,
 * and not above any of the next. Immutable.
 *
 * <p>With a million keys almost every comparison of whole keys is a cache miss. So a search compares the eight bytes
 * that follow the separators' common prefix, which are in one array, and the whole ones only to break ties.
 */
final class Separators {
    private final byte[][] keys;
    private final Bytes prefix;

    /** Big endian with the top bit flipped, so that signed comparison gives unsigned byte order. */
    private final long[] words;

    /** @param keys ascending */
    Separators(byte[]... keys) {
        this.keys = keys;
        this.prefix = keys.length == 0 ? Bytes.EMPTY : sharedPrefix(keys[0], keys[keys.length - 1]);
        this.words = new long[keys.length];
        Arrays.setAll(words, i -> word(keys[i], prefix.length(), keys[i].length));
    }

    /** The shortest that is above {@code last} and not above {@code first}, which is greater. */
    static byte[] between(Bytes last, Bytes first) {
        return Arrays.copyOf(first.unsafeArray(), Arrays.mismatch(last.unsafeArray(), first.unsafeArray()) + 1);
    }

    /** Must not be changed. */
    byte[][] keys() {
        return keys;
    }

    /** The child where {@code key} is, or would be. */
    int childFor(Bytes key) {
        if (!key.startsWith(prefix)) {
            return key.compareTo(prefix) < 0 ? 0 : keys.length;
        }
        byte[] sought = key.unsafeArray();
        long word = word(sought, prefix.length(), sought.length);
        int low = 0;
        int high = keys.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long there = words[middle];
            if (there < word || there == word && Arrays.compareUnsigned(keys[middle], sought) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static Bytes sharedPrefix(byte[] first, byte[] last) {
        int mismatch = Arrays.mismatch(first, last);
        return Bytes.wrap(mismatch < 0 ? first : Arrays.copyOf(first, mismatch));
    }

    /** Eight bytes starting at {@code from}, zeros from {@code to} on, encoded like {@link #words}. */
    static long word(byte[] bytes, int from, int to) {
        long word = 0;
        int end = Math.min(to, from + Long.BYTES);
        for (int i = from; i < end; i++) {
            word |= (bytes[i] & 0xffL) << (56 - 8 * (i - from));
        }
        return word ^ Long.MIN_VALUE;
    }
}
