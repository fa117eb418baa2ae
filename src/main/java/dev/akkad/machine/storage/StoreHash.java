package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.JoinedCrc;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** CRC-32C over everything in the store, bucket by bucket in the order of etcd's bucket names. */
public final class StoreHash {
    private static final Set<Bytes> LEFT_OUT =
            Set.of(Bytes.utf8("consistent_index"), Bytes.utf8("term"), Bytes.utf8("storageVersion"));

    private final JoinedCrc crc = new JoinedCrc();

    private StoreHash() {}

    public static int of(MachineStore store) {
        StoreHash hash = new StoreHash();
        SortedMap<String, Runnable> byName = new TreeMap<>();
        byName.put(Bucket.REVISIONS_NAME, () -> hash.addRevisions(store));
        for (Bucket bucket : Bucket.values()) {
            byName.put(bucket.etcdName(), () -> hash.addRecords(store, bucket));
        }
        byName.forEach((name, addContent) -> {
            hash.crc.add(Bytes.utf8(name));
            addContent.run();
        });
        return hash.crc.value();
    }

    private void addRevisions(MachineStore store) {
        store.scanChecksums(0, Long.MAX_VALUE, crc::addRevision);
    }

    private void addRecords(MachineStore store, Bucket bucket) {
        store.scan(bucket, (key, value) -> {
            if (bucket != Bucket.META || !(LEFT_OUT.contains(key) || MetaRecords.isNotEtcds(key))) {
                crc.add(key);
                crc.add(value);
            }
            return true;
        });
    }
}
