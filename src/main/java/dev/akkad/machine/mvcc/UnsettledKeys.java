package dev.akkad.machine.mvcc;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The histories that a leaf cannot pack, each under a number, its handle. A compaction visits only these and the
 * deleted keys, so its cost follows the writes and not the number of keys. One thread writes, any thread reads.
 *
 * <p>A leaf holds a handle and not a reference. Otherwise each put would make another old leaf point to a young object,
 * and the garbage collector would have to visit all those leaves in its pause. Here the lowest free handle is used
 * first, so the references to young histories lie side by side. Handles never move, because leaves hold them, so the
 * table shrinks only down to the highest in use.
 */
final class UnsettledKeys {
    static final int NONE = -1;

    private static final int CHUNK = 1024;
    private static final VarHandle HISTORY = MethodHandles.arrayElementVarHandle(KeyHistory[].class);

    private volatile @Nullable KeyHistory[][] chunks = new KeyHistory[0][];

    // Writer thread only.
    private final BitSet used = new BitSet();
    private int usedBelow;
    private long heapBytes;
    private long slackBytes;

    /** Returns the handle, which stays the history's until it is removed. */
    int add(KeyHistory history) {
        int handle = used.nextClearBit(usedBelow);
        used.set(handle);
        usedBelow = handle + 1;
        if (handle == end()) {
            @Nullable KeyHistory[][] more = Arrays.copyOf(chunks, handle / CHUNK + 1);
            more[handle / CHUNK] = new KeyHistory[CHUNK];
            chunks = more;
        }
        replace(handle, history);
        return handle;
    }

    void replace(int handle, @Nullable KeyHistory history) {
        KeyHistory before = get(handle);
        resized(before == null ? 0 : before.heapBytes(), history == null ? 0 : history.heapBytes());
        HISTORY.setRelease(chunks[handle / CHUNK], handle % CHUNK, history);
    }

    /** Call when a history here has changed its {@link KeyHistory#heapBytes}. */
    void resized(long before, long after) {
        heapBytes += after - before;
        slackBytes += IndexSize.slackOf(after) - IndexSize.slackOf(before);
    }

    long heapBytes() {
        return heapBytes;
    }

    long slackBytes() {
        return slackBytes;
    }

    void remove(int handle) {
        replace(handle, null);
        used.clear(handle);
        usedBelow = Math.min(usedBelow, handle);
        int needed = used.length() / CHUNK + 1;
        @Nullable KeyHistory[][] all = chunks;
        if (needed < all.length) {
            chunks = Arrays.copyOf(all, needed);
        }
    }

    /** A copy of the handles in use. Writer thread only. */
    BitSet handles() {
        return used.get(0, used.length());
    }

    /** Writer thread only. */
    int size() {
        return used.cardinality();
    }

    /** All handles in use are below this. */
    int end() {
        return chunks.length * CHUNK;
    }

    /** Takes any number. A handle that a reader has found may since have become free, or another key's. */
    @Nullable
    KeyHistory get(int handle) {
        @Nullable KeyHistory[][] seen = chunks;
        return handle < 0 || handle / CHUNK >= seen.length
                ? null
                : (KeyHistory) HISTORY.getAcquire(seen[handle / CHUNK], handle % CHUNK);
    }

    /** For the writer, which knows that the handle is in use. */
    KeyHistory require(int handle) {
        return Objects.requireNonNull(get(handle));
    }
}
