package dev.akkad.machine.mvcc;

/**
 * What the index takes of the heap.
 *
 * @param treeBytes of all keys, as far as they are packed
 * @param historyBytes of the keys that were overwritten since the last compaction
 * @param slackBytes what must stay free, so that the longest histories can be copied
 */
public record IndexSize(long treeBytes, long historyBytes, long slackBytes) {
    /** What a packed key takes at least, beside the part that differs from the key before. */
    public static final int PACKED_KEY_BYTES = 21;

    /** From half a region on, G1 gives an array regions of its own, and they must be adjacent. */
    private static final int HUMONGOUS_BYTES_MIN = 512 << 10;

    static long slackOf(long arrayBytes) {
        return arrayBytes < HUMONGOUS_BYTES_MIN ? 0 : arrayBytes;
    }
}
