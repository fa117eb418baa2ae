package dev.akkad.store.records;

import dev.akkad.base.Bytes;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The records of a store in memory, to write them as an etcd database file. */
public final class CopiedRecords implements StoreView {
    private final StoreFormat.Meta meta;
    private final List<Map.Entry<Bytes, Bytes>> copies = new ArrayList<>();
    private int at = -1;

    public CopiedRecords(long appliedIndex, long appliedTerm, Iterable<Row> revisions, Buckets buckets) {
        this.meta = new StoreFormat.Meta(appliedIndex, appliedTerm, 0);
        revisions.forEach(row -> add(StoreFormat.revisionKey(row.revision(), row.tombstone()), row.value()));
        for (Bucket bucket : Bucket.values()) {
            buckets.map(bucket).forEach((key, value) -> add(StoreFormat.bucketKey(bucket, key.unsafeArray()), value));
        }
        copies.sort(Map.Entry.comparingByKey());
    }

    private void add(byte[] key, Bytes value) {
        copies.add(Map.entry(Bytes.wrap(key), value));
    }

    public CheckpointStore.EtcdFile etcdFile() {
        return new StoreEtcdFile(this, "");
    }

    @Override
    public StoreFormat.Meta meta() {
        return meta;
    }

    @Override
    public boolean next() {
        return ++at < copies.size();
    }

    @Override
    public byte[] key() {
        return copies.get(at).getKey().unsafeArray();
    }

    @Override
    public byte[] value() {
        return copies.get(at).getValue().unsafeArray();
    }

    @Override
    public void rewind() {
        at = -1;
    }

    @Override
    public void close() {}
}
