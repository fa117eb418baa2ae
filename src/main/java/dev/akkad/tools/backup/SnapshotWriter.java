package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.store.Sha256Stream;
import dev.akkad.store.bolt.BoltLayout;
import dev.akkad.store.bolt.BoltWriter;
import dev.akkad.tools.file.PrivateFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes a history as an etcd snapshot file. It applies the recorded compactions, or the file could exceed the quota,
 * and drops alarms. Users and roles are the snapshot's.
 */
public final class SnapshotWriter {
    /** For a lease that ended before the backup could ask for its TTL. */
    private static final long UNKNOWN_TTL_SECONDS = 60;

    private static final long TRANSACTION = 2;

    private final History history;
    private final Map<String, SortedMap<Bytes, Bytes>> buckets = new TreeMap<>();

    private SnapshotWriter(History history) {
        this.history = history;
    }

    public static void write(History history, OutputStream out) throws IOException {
        Sha256Stream sha = new Sha256Stream();
        try (AsyncOutput pages = new AsyncOutput(PrivateFile.BLOCK_BYTES, sha, out)) {
            new SnapshotWriter(history).writeDatabase(pages);
            pages.flush();
        }
        out.write(sha.digest());
    }

    private void writeDatabase(OutputStream out) throws IOException {
        history.buckets().forEach((name, records) -> buckets.put(name, new TreeMap<>(records)));
        bucket(Bucket.ALARM).clear();
        addLeases();
        BitSet compacted = compact();
        BoltWriter writer = BoltWriter.writing(measure(compacted), TRANSACTION, page -> {
            try {
                out.write(page);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        writer.beginBucket(Bucket.REVISIONS_NAME);
        history.scan("writing the snapshot", compacted, writer::put);
        finish(writer);
    }

    /** A key whose lease is absent would never expire. */
    private void addLeases() throws IOException {
        if (history.leaseTtls().isEmpty()) {
            return;
        }
        BitSet superseded = history.supersededAt(history.revision());
        Map<Bytes, Bytes> leases = bucket(Bucket.LEASE);
        history.heads().scan((number, head) -> {
            if (head.lease() != 0 && !superseded.get(number)) {
                long ttl = history.leaseTtls().getOrDefault(head.lease(), 0L);
                Lease lease = new Lease(head.lease(), ttl == 0 ? UNKNOWN_TTL_SECONDS : ttl, 0);
                if (ttl != 0 || !leases.containsKey(lease.key())) {
                    leases.put(lease.key(), lease.encode());
                }
            }
        });
    }

    /** Returns the superseded records to drop. */
    private BitSet compact() throws IOException {
        long revision = history.compactRevision();
        if (revision == 0) {
            return new BitSet();
        }
        Bytes encoded = RevisionCodec.encode(new Revision(revision, 0));
        bucket(Bucket.META).put(History.SCHEDULED_COMPACTION, encoded);
        bucket(Bucket.META).put(History.FINISHED_COMPACTION, encoded);
        return history.supersededAt(revision);
    }

    /** Adds the tombstones to {@code compacted}. As in etcd, one at exactly the compact revision stays. */
    private BoltLayout measure(BitSet compacted) throws IOException {
        BoltWriter writer = BoltWriter.measuring();
        writer.beginBucket(Bucket.REVISIONS_NAME);
        history.heads().scan((number, head) -> {
            if (head.isTombstone() && head.revision().main() < history.compactRevision()) {
                compacted.set(number);
            } else if (!compacted.get(number)) {
                writer.measure(head.storedKey(), head.bytes());
            }
        });
        return finish(writer);
    }

    private BoltLayout finish(BoltWriter writer) {
        writer.endBucket();
        buckets.forEach((name, records) -> {
            writer.beginBucket(name);
            records.forEach((key, value) -> writer.put(key.unsafeArray(), value.unsafeArray()));
            writer.endBucket();
        });
        return writer.finish();
    }

    private Map<Bytes, Bytes> bucket(Bucket bucket) {
        return buckets.computeIfAbsent(bucket.etcdName(), name -> new TreeMap<>());
    }
}
