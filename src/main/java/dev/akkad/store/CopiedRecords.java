package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineStore.Bucket;
import dev.akkad.mvcc.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the records of a store that is not LevelDB, to write them as an etcd database file. */
public final class CopiedRecords {
    private record Copy(Bytes key, Bytes value) {}

    private final StoreFormat.Meta meta;
    private final List<Copy> copies = new ArrayList<>();

    public CopiedRecords(long appliedIndex, long appliedTerm) {
        this.meta = new StoreFormat.Meta(appliedIndex, appliedTerm, 0);
    }

    public void add(Revision revision, boolean tombstone, Bytes encoded) {
        copies.add(new Copy(Bytes.wrap(StoreFormat.revisionKey(revision, tombstone)), encoded));
    }

    public void add(Bucket bucket, Bytes key, Bytes value) {
        copies.add(new Copy(Bytes.wrap(StoreFormat.bucketKey(bucket, key.unsafeArray())), value));
    }

    /** Call once, after the last record. */
    public CheckpointStore.EtcdFile etcdFile() {
        copies.sort(Comparator.comparing(Copy::key));
        return new StoreEtcdFile(new View(), "");
    }

    private final class View implements StoreView {
        private int at = -1;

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
            return copies.get(at).key().unsafeArray();
        }

        @Override
        public byte[] value() {
            return copies.get(at).value().unsafeArray();
        }

        @Override
        public void rewind() {
            at = -1;
        }

        @Override
        public void close() {}
    }
}
