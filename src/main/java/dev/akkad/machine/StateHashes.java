package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.base.Defect;
import dev.akkad.machine.MachineStore.Bucket;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hash of all small records, kept while they change, and what it was after each of the last changes: members ask
 * each other for it at one index, when most of them have applied more by then.
 *
 * <p>It is the sum of the records' hashes, so that a change costs no more than the record that it changes. Every
 * release must write these records alike, or members of different releases would be taken for damaged.
 *
 * <p>One thread writes; any may ask.
 */
final class StateHashes {
    /** Compactions are recorded when their work is done, which is not at the same index everywhere. */
    private static final Set<Bucket> LEFT_OUT = EnumSet.of(Bucket.META);

    private static final int FIRST_ROOM = 256;
    private static final int KEPT_MAX = 1 << 16;
    private static final long PRIME = 0x100000001b3L;

    // Of the thread that writes.
    private long sum;
    private long lastSum;
    private boolean isNew = true;

    // Guarded by this: the changes, oldest at next - count.
    private long[] indexes = new long[FIRST_ROOM];
    private long[] hashes = new long[FIRST_ROOM];
    private int next;
    private int count;

    /** Set when what the entry changed is there to be found. */
    private volatile long applied;

    void change(Bucket bucket, Bytes key, @Nullable Bytes before, @Nullable Bytes after) {
        if (!LEFT_OUT.contains(bucket) && !Defect.KEYS_COMPARED_ALONE.isOn()) {
            sum += (after == null ? 0 : hash(bucket, key, after)) - (before == null ? 0 : hash(bucket, key, before));
        }
    }

    private static long hash(Bucket bucket, Bytes key, Bytes value) {
        long hash = add(add(bucket.ordinal() + 1L, key), bucket == Bucket.MEMBERS ? replicated(value) : value);
        // Or the sum of many alike records would have little to say.
        hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
        hash = (hash ^ hash >>> 33) * 0xc4ceb9fe1a85ec53L;
        return hash ^ hash >>> 33;
    }

    /** Until a founder has published itself, its name comes from each member's own flags, which need not agree. */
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

    /** All changes up to here are made. Nearly every entry changes none of these records, and costs nothing. */
    void applied(long index) {
        if (isNew || sum != lastSum) {
            add(index);
            lastSum = sum;
            isNew = false;
        }
        applied = index;
    }

    private synchronized void add(long index) {
        if (count == indexes.length && count < KEPT_MAX) {
            // Full for the first time, so the oldest stands first.
            indexes = Arrays.copyOf(indexes, 2 * count);
            hashes = Arrays.copyOf(hashes, 2 * count);
            next = count;
        }
        indexes[next] = index;
        hashes[next] = sum;
        next = (next + 1) % indexes.length;
        count = Math.min(count + 1, indexes.length);
    }

    StateHash newest() {
        StateHash newest = at(applied);
        return newest == null ? StateHash.NONE : newest;
    }

    /** Null when that is too long ago, or not applied yet. */
    synchronized @Nullable StateHash at(long index) {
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
