package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes that wait to be written, and what they weigh. Not changed once it is sealed. */
final class StagedBatch {
    /** Approximate heap overhead of one staged record. A table adds about as much. */
    static final long OVERHEAD_BYTES = 96;
    /** What a removal takes in the catalog. */
    private static final long REMOVAL_DISK_BYTES = 4;

    final List<PendingRows> rows = new ArrayList<>();
    final List<Revision> removed = new ArrayList<>();
    /** By their keys in {@code StoreFormat}; null = deleted. */
    final Map<Bytes, @Nullable Bytes> buckets = new HashMap<>();

    /** Memory that the batch holds until it is durable, as if no tombstone were packed. */
    long heldBytes;
    /** Change of the live bytes, without those of removed revisions. */
    long liveBytes;

    long diskBytes;

    /** Its part of {@link TableStore#heapBytes}. */
    long accountedBytes;

    /** Counts a record, or a removal if it has no value. Returns the memory that it holds. */
    long count(int keyBytes, @Nullable Bytes value, long liveBytesDelta) {
        long held = OVERHEAD_BYTES + keyBytes + (value == null ? 0 : value.length());
        heldBytes += held;
        diskBytes += value == null ? REMOVAL_DISK_BYTES : held;
        liveBytes += liveBytesDelta;
        return held;
    }

    void addAll(StagedBatch later) {
        rows.addAll(later.rows);
        removed.addAll(later.removed);
        buckets.putAll(later.buckets);
        heldBytes += later.heldBytes;
        diskBytes += later.diskBytes;
        accountedBytes += later.accountedBytes;
        liveBytes += later.liveBytes;
    }
}
