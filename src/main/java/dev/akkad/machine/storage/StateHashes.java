package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the hash of all bucket records incrementally, and remembers its recent values by index, because most
 * members have applied further entries by the time a peer asks for the hash at one index.
 *
 * <p>The hash is the sum of the records' hashes, so a change rehashes only one record. Every release must encode these
 * records identically, or a mixed cluster would look corrupt.
 *
 * <p>One thread writes; any thread may read.
 */
public final class StateHashes {
    /** Excluded because each member records the end of a compaction at a different index. */
    private static final Set<Bucket> LEFT_OUT = EnumSet.of(Bucket.META);

    private static final int INITIAL_CAPACITY = 256;
    private static final int KEPT_MAX = 1 << 16;
    private static final long PRIME = 0x100000001b3L;

    // Writer thread only.
    private long sum;
    private long lastSum;
    private boolean isNew = true;

    // Guarded by this: a ring buffer of changes, the oldest at next - count.
    private long[] indexes = new long[INITIAL_CAPACITY];
    private long[] hashes = new long[INITIAL_CAPACITY];
    private int next;
    private int count;

    /** Updated after the entry's change is in the ring buffer. */
    private volatile long applied;

    void change(Bucket bucket, Bytes key, @Nullable Bytes before, @Nullable Bytes after) {
        if (!LEFT_OUT.contains(bucket)) {
            sum += (after == null ? 0 : hash(bucket, key, after)) - (before == null ? 0 : hash(bucket, key, before));
        }
    }

    private static long hash(Bucket bucket, Bytes key, Bytes value) {
        long hash = add(add(bucket.ordinal() + 1L, key), bucket == Bucket.MEMBERS ? replicated(value) : value);
        // Mix the bits, or the sum of many similar records would collide easily.
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return hash ^ hash >>> 33;
    }

    /** Until an initial member has published itself, its name comes from each member's flags, which may differ. */
    private static Bytes replicated(Bytes member) {
        MemberRecord record = MemberRecord.decode(member);
        return record.clientUrls().isEmpty() ? record.published("", List.of()).encode() : member;
    }

    private static long add(long hash, Bytes bytes) {
        long sum = hash * PRIME + bytes.length();
        for (byte next : bytes.unsafeArray()) {
            sum = (sum ^ next) * PRIME;
        }
        return sum;
    }

    /** Call after each entry. Most entries change no bucket record, and then this takes no lock. */
    public void applied(long index) {
        if (isNew || sum != lastSum) {
            add(index);
            lastSum = sum;
            isNew = false;
        }
        applied = index;
    }

    private synchronized void add(long index) {
        if (count == indexes.length && count < KEPT_MAX) {
            // The ring has not wrapped yet, so the oldest is at position 0.
            indexes = Arrays.copyOf(indexes, 2 * count);
            hashes = Arrays.copyOf(hashes, 2 * count);
            next = count;
        }
        indexes[next] = index;
        hashes[next] = sum;
        next = (next + 1) % indexes.length;
        count = Math.min(count + 1, indexes.length);
    }

    public StateHash newest() {
        StateHash newest = at(applied);
        return newest == null ? StateHash.NONE : newest;
    }

    /** Null if the index is too old or not yet applied. */
    public synchronized @Nullable StateHash at(long index) {
        if (index > applied) {
            return null;
        }
        for (int back = 1; back <= count; back++) {
            int at = Math.floorMod(next - back, indexes.length);
            if (indexes[at] <= index) {
                return new StateHash(index, hashes[at]);
            }
        }
        return null;
    }
}
