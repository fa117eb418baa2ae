package dev.akkad.machine.tenant;

import dev.akkad.base.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the one prefix that a key begins with, among prefixes that do not overlap. Every put asks twice, and a tree
 * would miss the processor's cache at each level. So the search runs on eight bytes of each prefix, in one array.
 */
final class PrefixTable<T> {
    private final List<Bytes> prefixes;
    private final List<T> values;

    /** All prefixes agree in so many bytes. */
    private final int sharedBytes;

    /** The eight bytes of each prefix that follow the shared ones. */
    private final long[] heads;

    PrefixTable(SortedMap<Bytes, T> byPrefix) {
        prefixes = List.copyOf(byPrefix.keySet());
        values = List.copyOf(byPrefix.values());
        sharedBytes = prefixes.size() < 2
                ? 0
                : Arrays.mismatch(
                        prefixes.getFirst().unsafeArray(), prefixes.getLast().unsafeArray());
        heads = prefixes.stream().mapToLong(this::head).toArray();
    }

    private long head(Bytes key) {
        long head = 0;
        for (int i = sharedBytes; i < sharedBytes + Long.BYTES; i++) {
            head = head << Byte.SIZE | (i < key.length() ? key.unsafeBacking()[key.offset() + i] & 0xff : 0);
        }
        return head;
    }

    /** Only the last prefix that is not above the key can be its own. */
    @Nullable
    T find(Bytes key) {
        long head = head(key);
        int low = 0;
        int high = heads.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Long.compareUnsigned(heads[middle], head);
            if (order < 0 || (order == 0 && prefixes.get(middle).compareTo(key) <= 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low > 0 && key.startsWith(prefixes.get(low - 1)) ? values.get(low - 1) : null;
    }
}
