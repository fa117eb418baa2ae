package dev.akkad.raft;

import static dev.akkad.base.Checks.violation;

/**
 * The unacknowledged appends to one follower, oldest first. Bounded in number and in bytes, because a paused follower
 * receives all of them at once when it resumes. A single append may exceed the byte limit.
 */
final class Inflights {
    private final long[] lastIndexes;
    private final long[] sizes;
    private final long bytesMax;
    private int start;
    private int count;
    private long bytes;

    Inflights(int appendsMax, long bytesMax) {
        this.lastIndexes = new long[appendsMax];
        this.sizes = new long[appendsMax];
        this.bytesMax = bytesMax;
    }

    boolean isFull() {
        return count == lastIndexes.length || bytes >= bytesMax;
    }

    void add(long lastIndex, long size) {
        if (isFull()) {
            throw violation(
                    "append up to %d exceeds the window: %d of %d appends, %d of %d bytes",
                    lastIndex, count, lastIndexes.length, bytes, bytesMax);
        }
        int end = (start + count) % lastIndexes.length;
        lastIndexes[end] = lastIndex;
        sizes[end] = size;
        bytes += size;
        count++;
    }

    /** Frees the appends that end at or before {@code index}; acknowledgements are cumulative. */
    void freeThrough(long index) {
        while (count > 0 && lastIndexes[start] <= index) {
            bytes -= sizes[start];
            start = (start + 1) % lastIndexes.length;
            count--;
        }
    }

    void clear() {
        count = 0;
        bytes = 0;
    }
}
