package dev.akkad.store.records;

import dev.akkad.base.BigEndian;
import dev.akkad.base.Bytes;
import dev.akkad.base.EtcdVersion;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.machine.storage.MetaRecords;
import dev.akkad.store.bolt.BoltLayout;
import dev.akkad.store.bolt.BoltWriter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts the store's records, in LevelDB key order, into the buckets of an etcd database.
 *
 * <p>Records are copied unchanged, because the state machine keeps them in etcd's encoding. The {@code meta} bucket
 * also gets what etcd needs: {@code consistent_index}, {@code term}, {@code confState} and {@code storageVersion}.
 */
public final class EtcdRecords {
    private static final Bytes CLUSTER_VERSION = Bytes.utf8("clusterVersion");
    public static final Bytes STORAGE_VERSION = Bytes.utf8("storageVersion");
    /** The storage version to write while the members have not agreed on a cluster version. */
    private static final String SCHEMA_VERSION = EtcdVersion.MINOR + ".0";
    /** The cluster version until every member has reported its own; not a valid storage version. */
    private static final Bytes UNDECIDED = Bytes.utf8("3.0.0");

    private final BoltWriter writer;
    private final StoreFormat.Meta state;
    private final Map<Bytes, byte[]> meta = new TreeMap<>();
    private final Map<Bytes, byte[]> cluster = new TreeMap<>();
    private final List<MemberRecord> members = new ArrayList<>();
    private final Set<Bucket> missing = EnumSet.complementOf(EnumSet.of(Bucket.META, Bucket.CLUSTER));
    private @Nullable Bucket open;

    /** @param clusterVersion replaces the stored one, unless it is empty */
    EtcdRecords(BoltWriter writer, StoreFormat.Meta state, String clusterVersion) {
        this.writer = writer;
        this.state = state;
        if (!clusterVersion.isEmpty()) {
            cluster.put(CLUSTER_VERSION, Bytes.utf8(clusterVersion).unsafeArray());
        }
        writer.beginBucket(Bucket.REVISIONS_NAME);
    }

    void add(byte[] key, byte[] value) {
        if (StoreFormat.isMetaKey(key)) {
            return;
        }
        if (StoreFormat.isRevisionKey(key)) {
            writer.put(revisionKey(key), value);
            return;
        }
        Bucket bucket = StoreFormat.bucket(key);
        byte[] name = StoreFormat.bucketName(key);
        if (bucket == Bucket.META) {
            if (!MetaRecords.isNotEtcds(Bytes.wrap(name))) {
                meta.put(Bytes.wrap(name), value);
            }
            return;
        }
        if (bucket == Bucket.CLUSTER) {
            cluster.putIfAbsent(Bytes.wrap(name), value);
            return;
        }
        if (bucket != open) {
            begin(bucket);
        }
        if (bucket == Bucket.MEMBERS) {
            members.add(MemberRecord.decode(Bytes.wrap(value)));
        }
        writer.put(name, value);
    }

    /** Like {@link #add} for a revision, while the file is measured. */
    void measureRevision(byte[] key, int valueLength) {
        writer.measure(revisionKey(key), valueLength);
    }

    private static byte[] revisionKey(byte[] key) {
        return RevisionCodec.encode(StoreFormat.revision(key), StoreFormat.isTombstone(key))
                .unsafeArray();
    }

    private void begin(Bucket bucket) {
        writer.endBucket();
        missing.remove(bucket);
        writer.beginBucket(bucket.etcdName());
        open = bucket;
    }

    /** Call after the last record: writes the empty buckets, {@code cluster} and {@code meta}. */
    BoltLayout finish() {
        writer.endBucket();
        for (Bucket empty : missing) {
            writer.beginBucket(empty.etcdName());
            writer.endBucket();
        }
        meta.put(Bytes.utf8("consistent_index"), BigEndian.of(state.index()));
        meta.put(Bytes.utf8("term"), BigEndian.of(state.term()));
        meta.put(Bytes.utf8("confState"), Bytes.utf8(confState()).unsafeArray());
        meta.put(STORAGE_VERSION, Bytes.utf8(storageVersion()).unsafeArray());
        write(Bucket.CLUSTER, cluster);
        write(Bucket.META, meta);
        return writer.finish();
    }

    private void write(Bucket bucket, Map<Bytes, byte[]> records) {
        writer.beginBucket(bucket.etcdName());
        records.forEach((key, value) -> writer.put(key.unsafeArray(), value));
        writer.endBucket();
    }

    /** For example {@code 3.7.0}; follows the cluster version. */
    String storageVersion() {
        Bytes version = Bytes.wrap(cluster.getOrDefault(CLUSTER_VERSION, UNDECIDED.unsafeArray()));
        return version.equals(UNDECIDED) ? SCHEMA_VERSION : version.utf8();
    }

    /** The JSON of Raft's configuration, as Go writes it. */
    private String confState() {
        StringBuilder json = new StringBuilder("{");
        appendIds(json, "voters", false);
        appendIds(json, "learners", true);
        return json.append("\"auto_leave\":false}").toString();
    }

    private void appendIds(StringBuilder json, String field, boolean learners) {
        StringJoiner ids = new StringJoiner(",");
        members.stream()
                .filter(member -> member.learner() == learners)
                .map(MemberRecord::id)
                .sorted(Long::compareUnsigned)
                .forEach(id -> ids.add(Long.toUnsignedString(id)));
        if (ids.length() > 0) {
            json.append('"').append(field).append("\":[").append(ids).append("],");
        }
    }
}
