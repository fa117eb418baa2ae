package dev.akkad.store.records;

import dev.akkad.base.Bytes;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.machine.storage.MachineStore.Visitor;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** In-memory copy of every bucket except the revisions. One thread writes; any thread may read. */
public final class Buckets {
    private final Map<Bucket, ConcurrentNavigableMap<Bytes, Bytes>> maps = new EnumMap<>(Bucket.class);

    /** @param records by their keys in {@link StoreFormat} */
    public Buckets(Map<Bytes, Bytes> records) {
        for (Bucket bucket : Bucket.values()) {
            maps.put(bucket, new ConcurrentSkipListMap<>());
        }
        records.forEach(this::load);
    }

    /** @param key in {@link StoreFormat} */
    public void load(Bytes key, Bytes value) {
        put(StoreFormat.bucket(key.unsafeArray()), Bytes.wrap(StoreFormat.bucketName(key.unsafeArray())), value);
    }

    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return map(bucket).get(key);
    }

    /** Returns the previous value. */
    public @Nullable Bytes put(Bucket bucket, Bytes key, Bytes value) {
        return map(bucket).put(key, value);
    }

    /** Returns the previous value. */
    public @Nullable Bytes remove(Bucket bucket, Bytes key) {
        return map(bucket).remove(key);
    }

    public void scan(Bucket bucket, Visitor visitor) {
        for (Map.Entry<Bytes, Bytes> entry : map(bucket).entrySet()) {
            if (!visitor.visit(entry.getKey(), entry.getValue())) {
                return;
            }
        }
    }

    public Map<Bytes, Bytes> map(Bucket bucket) {
        return Objects.requireNonNull(maps.get(bucket));
    }
}
