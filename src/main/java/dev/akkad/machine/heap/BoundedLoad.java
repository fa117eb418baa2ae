package dev.akkad.machine.heap;

import dev.akkad.base.Bytes;
import dev.akkad.base.HeapTooSmallException;
import dev.akkad.base.PrefixCoded;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.IndexSize;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.storage.MachineStore;

/** Loads the leases and the index within a bound on their heap. If they do not fit, it estimates what they need. */
public final class BoundedLoad {
    /** A leased key is packed in the index, in the map from keys to leases, and among the keys of its lease. */
    private static final int COPIES_OF_LEASED_KEY = 3;

    private final MachineStore store;
    private final long bytesMax;
    private long leaseBytes;

    // Of the estimate.
    private Bytes lastKey = Bytes.EMPTY;
    private long keys;
    private long keyBytes;
    private long overwrites;
    private long overwriteBytes;

    public BoundedLoad(MachineStore store, long bytesMax) {
        this.store = store;
        this.bytesMax = bytesMax;
    }

    /**
     * @param leases empty; gets the stored ones, with their keys
     * @throws HeapTooSmallException before the heap is exhausted
     */
    public Keyspace load(Keyspace.Compacted compacted, Leases leases) {
        store.scan(MachineStore.Bucket.LEASE, (key, value) -> {
            leaseBytes += HeapAccount.LEASE_BYTES;
            return true;
        });
        store.scan(MachineStore.Bucket.META, (key, value) -> {
            leaseBytes += Lease.isOwnerKey(key) ? HeapAccount.OWNER_BYTES : 0;
            return true;
        });
        long room = bytesMax - leaseBytes - store.heapBytes();
        if (room < 0) {
            throw tooSmall(compacted);
        }
        store.scan(MachineStore.Bucket.LEASE, (key, value) -> {
            leases.grant(Lease.decode(value));
            return true;
        });
        try {
            return Keyspace.open(store, compacted, leases::restore, () -> room - leases.attachedBytes());
        } catch (HeapTooSmallException partial) {
            leases.release();
            throw tooSmall(compacted);
        }
    }

    /** The estimate keeps no keys. It errs upwards, because keys share less in the order of their writes. */
    private HeapTooSmallException tooSmall(Keyspace.Compacted compacted) {
        store.scanHeads(0, Long.MAX_VALUE, head -> {
            add(KeyValueCodec.decodeWithoutValue(head.withoutValue()), compacted.finishedRevision());
            return true;
        });
        long historyBytes =
                overwriteBytes / Math.max(1, overwrites) * Math.min(keys, overwrites) + 2 * Long.BYTES * overwrites;
        long knownBytes = leaseBytes + store.heapBytes();
        return HeapPlan.tooSmall(
                knownBytes + IndexSize.PACKED_KEY_BYTES * Math.max(0, keys - overwrites),
                Math.max(bytesMax, knownBytes + keyBytes + historyBytes));
    }

    private void add(KeyValue kv, long compacted) {
        if (kv.version() == 0 || kv.version() > 1 && kv.modRevision() > compacted) {
            overwrites++;
            overwriteBytes += HeapCosts.PUT_BYTES + kv.key().length();
            return;
        }
        int shared = PrefixCoded.sharedBytes(lastKey, kv.key());
        // A leaf of a few dozen keys holds the shared part twice.
        long packed = (long) IndexSize.PACKED_KEY_BYTES + kv.key().length() - shared + shared / 16;
        keyBytes += kv.lease() == 0 ? packed : COPIES_OF_LEASED_KEY * packed;
        keys++;
        lastKey = kv.key();
    }
}
