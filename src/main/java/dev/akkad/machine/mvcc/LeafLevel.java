package dev.akkad.machine.mvcc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The leaves for a bulk load of the {@link KeyTree}, and their totals. */
final class LeafLevel {
    private final List<KeyTree.Sibling> leaves = new ArrayList<>();
    private @Nullable FilledLeaf last;
    private long keys;
    private long liveKeys;
    private long liveBytes;
    private long heapBytes;

    /** In key order. */
    void add(FilledLeaf next) {
        leaves.add(last == null ? new KeyTree.Sibling(new byte[0], next.leaf()) : next.after(last));
        last = next;
        heapBytes += next.leaf().heapBytes() + leaves.get(leaves.size() - 1).separator().length;
        keys += next.leaf().size();
        liveKeys += next.liveKeys();
        liveBytes += next.liveBytes();
    }

    KeyTree.Sibling[] leaves() {
        return leaves.toArray(KeyTree.Sibling[]::new);
    }

    long keys() {
        return keys;
    }

    long liveKeys() {
        return liveKeys;
    }

    long liveBytes() {
        return liveBytes;
    }

    long heapBytes() {
        return heapBytes;
    }
}
