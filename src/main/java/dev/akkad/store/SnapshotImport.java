package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Fences;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.bolt.BoltDamagedException;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.records.SnapshotFormat;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.state.StoreBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Builds a store from an etcd database. Keys, leases, alarms, users and roles are copied unchanged; the members are
 * replaced, and the applied index is that of a new log.
 */
final class SnapshotImport {
    private static final Bytes SCHEDULED = Bytes.utf8("scheduledCompactRev");
    private static final Set<Bytes> META_KEPT = Set.of(SCHEDULED, Bytes.utf8("finishedCompactRev"));
    private static final List<Bucket> KEPT =
            List.of(Bucket.LEASE, Bucket.ALARM, Bucket.AUTH, Bucket.AUTH_USERS, Bucket.AUTH_ROLES);

    private final Path source;
    private final BoltFile database;
    private final StoreBuilder target;
    private final ReadProgress progress;
    private final CRC32C content = new CRC32C();
    private long liveBytes;
    private long revision;
    private long hash;
    private boolean hasTenants;

    SnapshotImport(Path source, SnapshotFile file, StoreBuilder target, ReadProgress progress) {
        this.source = source;
        this.database = file.database();
        this.target = target;
        this.progress = progress;
    }

    void run(List<MemberRecord> members, RestoreArea.Options options, long index, long term) throws IOException {
        long bump = options.bump();
        try {
            database.scan(Bucket.REVISIONS_NAME, this::revision);
            if (bump > 0) {
                // As etcd does: a record without a key, which only advances the revision.
                record(StoreFormat.revisionKey(new Revision(revision + bump, 0), false), new byte[0]);
            }
            revision += bump;
            for (Bucket bucket : KEPT) {
                database.scan(bucket.etcdName(), (key, value) -> {
                    if (keeps(bucket, Bytes.wrap(key))) {
                        addToBucket(bucket, key, value);
                    }
                });
            }
            database.scan(Bucket.META.etcdName(), (key, value) -> {
                boolean replaced = bump > 0 && SCHEDULED.equals(Bytes.wrap(key));
                if (META_KEPT.contains(Bytes.wrap(key)) && !replaced) {
                    addToBucket(Bucket.META, key, value);
                }
            });
        } catch (BoltDamagedException e) {
            throw SnapshotFile.damaged(source, e);
        }
        if (bump > 0) {
            Bytes compacted = RevisionCodec.encode(new Revision(revision, 0));
            addToBucket(Bucket.META, SCHEDULED.unsafeArray(), compacted.unsafeArray());
        }
        if (hasTenants || options.standby()) {
            addToMeta(Protocol.RECORD, (hasTenants ? Protocol.TENANTS : Protocol.STANDBY).encode());
        }
        if (options.standby()) {
            addToMeta(StandbyState.RECORD, StandbyState.RESTORED.encode());
        }
        hash = 1L << Integer.SIZE | content.getValue();
        addToMeta(
                LineageRecords.RECORD,
                Lineage.restored(hash, Math.max(Keyspace.EMPTY_REVISION, revision - bump), options.parent())
                        .encode());
        for (MemberRecord member : members) {
            byte[] key = Bytes.utf8(Long.toHexString(member.id())).unsafeArray();
            addToBucket(Bucket.MEMBERS, key, member.encode().unsafeArray());
        }
        target.record(StoreFormat.metaKey(), StoreFormat.encode(new StoreFormat.Meta(index, term, liveBytes)));
        target.finish();
        progress.at(ReadProgress.Phase.COPYING, database.bytes(), database.bytes());
    }

    /** The fence of a cut-over belongs to the cluster that it was raised in, not to the data. */
    static boolean keeps(Bucket bucket, Bytes key) {
        if (bucket == Bucket.ALARM) {
            return !Fences.isStoredFence(key);
        }
        return KEPT.contains(bucket) || bucket == Bucket.META && META_KEPT.contains(key);
    }

    /** A hash of the imported data, never 0. It does not depend on which member the snapshot was taken from. */
    long source() {
        return hash;
    }

    /** Revision of the newest record. */
    long revision() {
        return revision;
    }

    private void revision(byte[] key, byte[] value) throws IOException {
        Bytes encoded = Bytes.wrap(key);
        try {
            Revision at = RevisionCodec.decode(encoded);
            boolean tombstone = RevisionCodec.isTombstone(encoded);
            boolean exact = encoded.equals(RevisionCodec.encode(at, tombstone)) && at.main() > 0 && at.sub() >= 0;
            KeyValue kv = KeyValueCodec.decodeWithoutValue(Bytes.wrap(value));
            boolean fits = tombstone || value.length == 0 || kv.modRevision() == at.main();
            boolean hasKey = value.length == 0 || !kv.key().isEmpty();
            if (!exact || !fits || !hasKey) {
                throw new IllegalArgumentException("record " + encoded + " holds " + kv);
            }
            revision = at.main();
            record(StoreFormat.revisionKey(at, tombstone), value);
        } catch (IllegalArgumentException e) {
            throw new DamagedException(source + " is not an etcd snapshot: bucket key: " + e.getMessage(), e);
        }
    }

    private void addToBucket(Bucket bucket, byte[] key, byte[] value) throws IOException {
        try {
            if (bucket == Bucket.LEASE) {
                Lease.decode(Bytes.wrap(value));
            } else if (bucket == Bucket.META) {
                RevisionCodec.decode(Bytes.wrap(value));
            }
        } catch (IllegalArgumentException e) {
            throw new DamagedException(
                    source + " is not an etcd snapshot: bucket " + bucket.etcdName() + ": " + e.getMessage(), e);
        }
        hasTenants |= bucket == Bucket.AUTH && Bytes.wrap(key).startsWith(Tenant.KEY_PREFIX);
        record(StoreFormat.bucketKey(bucket, key), value);
    }

    private void addToMeta(Bytes key, Bytes value) throws IOException {
        record(StoreFormat.bucketKey(Bucket.META, key.unsafeArray()), value.unsafeArray());
    }

    private void record(byte[] key, byte[] value) throws IOException {
        SnapshotFormat.requirePossible(key.length, value.length); // or no other member could be sent this store
        liveBytes += key.length + value.length;
        content.update(key);
        content.update(value);
        target.record(key, value);
        progress.at(ReadProgress.Phase.COPYING, Math.min(liveBytes, database.bytes()), database.bytes());
    }
}
