package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineStore.Bucket;
import dev.akkad.mvcc.RevisionCodec;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** CRC-32C over everything in the store, bucket by bucket in the order of etcd's bucket names. */
final class StoreHash {
    private static final Set<Bytes> LEFT_OUT =
            Set.of(Bytes.utf8("consistent_index"), Bytes.utf8("term"), Bytes.utf8("storageVersion"), Protocol.RECORD);

    private final CRC32C crc = new CRC32C();

    private StoreHash() {}

    static int of(MachineStore store) {
        StoreHash hash = new StoreHash();
        SortedMap<String, Runnable> byName = new TreeMap<>();
        byName.put(Bucket.REVISIONS_NAME, () -> hash.addRevisions(store));
        for (Bucket bucket : Bucket.values()) {
            byName.put(bucket.etcdName(), () -> hash.addRecords(store, bucket));
        }
        byName.forEach((name, addContent) -> {
            hash.add(Bytes.utf8(name));
            addContent.run();
        });
        return (int) hash.crc.getValue();
    }

    private void addRevisions(MachineStore store) {
        store.scanRevisions(0, Long.MAX_VALUE, (revision, tombstone, encoded) -> {
            add(RevisionCodec.encode(revision, tombstone));
            add(encoded);
            return true;
        });
    }

    private void addRecords(MachineStore store, Bucket bucket) {
        store.scan(bucket, (key, value) -> {
            if (bucket != Bucket.META || !(LEFT_OUT.contains(key) || LeaseCheckpoints.isRecord(key))) {
                add(key);
                add(value);
            }
            return true;
        });
    }

    private void add(Bytes bytes) {
        crc.update(bytes.unsafeArray(), 0, bytes.length());
    }
}
