package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.storage.MachineStore.Bucket;
import org.jspecify.annotations.Nullable;

/** The buckets of a store, which report every changed record to {@link StateHashes}. */
public record HashedStore(MachineStore store, StateHashes hashes) {
    /** Wraps a store and hashes the records that it already holds. */
    public static HashedStore over(MachineStore store, StateHashes hashes) {
        for (Bucket bucket : Bucket.values()) {
            store.scan(bucket, (key, value) -> {
                hashes.change(bucket, key, null, value);
                return true;
            });
        }
        return new HashedStore(store, hashes);
    }

    public void put(Bucket bucket, Bytes key, Bytes value) {
        hashes.change(bucket, key, store.get(bucket, key), value);
        store.put(bucket, key, value);
    }

    public void delete(Bucket bucket, Bytes key) {
        hashes.change(bucket, key, store.get(bucket, key), null);
        store.delete(bucket, key);
    }

    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return store.get(bucket, key);
    }

    public void scan(Bucket bucket, MachineStore.Visitor visitor) {
        store.scan(bucket, visitor);
    }
}
