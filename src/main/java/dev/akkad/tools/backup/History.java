package dev.akkad.tools.backup;

import dev.akkad.base.Bytes;
import dev.akkad.base.input.FileText;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.storage.MachineStore.Bucket;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.bolt.BoltDamagedException;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.daemon.Workspace;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** A snapshot and the changes after it, as the records that the cluster stored. They stay on disk. */
public final class History implements Closeable {
    static final Bytes SCHEDULED_COMPACTION = Bytes.utf8("scheduledCompactRev");
    static final Bytes FINISHED_COMPACTION = Bytes.utf8("finishedCompactRev");

    /** The snapshot that a history begins with. */
    interface Base extends Closeable {
        /** Adds the heads of bucket {@code key} and all other buckets; returns the last revision. */
        long load(Heads heads, Map<String, SortedMap<Bytes, Bytes>> buckets) throws IOException;

        /** Visits the records of bucket {@code key}. */
        void scan(Heads heads, BoltFile.Visitor visitor) throws IOException;
    }

    private final Base snapshot;
    private final SortedMap<String, SortedMap<Bytes, Bytes>> buckets = new TreeMap<>();
    private final Workspace workspace;
    private final Heads heads;
    private final ScratchFile appended;
    private final Map<Long, Long> leaseTtls = new HashMap<>();
    private long appendedRecords;
    private long revision;
    private long snapshotCompaction;
    private long finishedCompaction;
    private long compaction;
    private Optional<Instant> arrival = Optional.empty();

    private History(Base snapshot, Workspace workspace) throws IOException {
        this.snapshot = snapshot;
        this.workspace = workspace;
        this.heads = new Heads(
                new ScratchFile(workspace.directory()), Runtime.getRuntime().maxMemory() / 4);
        this.appended = new ScratchFile(workspace.directory());
    }

    /** Closing the history closes the snapshot. */
    public static History of(SnapshotFile snapshot, Workspace workspace) throws IOException {
        return of(new LocalSnapshot(snapshot, workspace), workspace);
    }

    static History of(Base snapshot, Workspace workspace) throws IOException {
        History history = new History(snapshot, workspace);
        try {
            history.readSnapshot();
            return history;
        } catch (IOException e) {
            history.close();
            throw e;
        }
    }

    private void readSnapshot() throws IOException {
        try {
            revision = snapshot.load(heads, buckets);
            finishedCompaction = meta(FINISHED_COMPACTION);
            snapshotCompaction = Math.max(finishedCompaction, meta(SCHEDULED_COMPACTION));
        } catch (BoltDamagedException | IllegalArgumentException e) {
            throw new DamagedException(FileText.of(e), e);
        }
        compaction = snapshotCompaction;
        revision = Math.max(revision, compaction); // before 3.5.16, etcd could compact its newest record away
    }

    private long meta(Bytes key) {
        Bytes value =
                buckets.getOrDefault(Bucket.META.etcdName(), new TreeMap<>()).get(key);
        return value == null ? 0 : RevisionCodec.decode(value).main();
    }

    /** Appends the next revision. */
    void append(Change change) throws IOException {
        revision = change.getRevision();
        arrival = Optional.of(Instant.ofEpochMilli(change.getTime()));
        int sub = 0;
        for (Event event : change.getEventsList()) {
            boolean isDelete = event.getType() == Event.EventType.DELETE;
            KeyValue stored = isDelete
                    ? KeyValue.newBuilder().setKey(event.getKv().getKey()).build()
                    : event.getKv();
            append(RevisionCodec.encode(new Revision(revision, sub++), isDelete).unsafeArray(), stored.toByteArray());
        }
        change.getLeaseTtlsMap()
                .forEach((lease, ttl) -> leaseTtls.merge(lease, ttl, (known, last) -> last > 0 ? last : known));
        if (change.getCompactRevision() < revision) { // or the compaction came later
            compaction = Math.max(compaction, change.getCompactRevision());
        }
    }

    private void append(byte[] key, byte[] value) throws IOException {
        heads.add(key, value, BoltFile.NO_POSITION);
        writePart(appended.out(), key);
        writePart(appended.out(), value);
        appendedRecords++;
    }

    public long revision() {
        return revision;
    }

    /** Of the last change; empty if this is the snapshot alone. */
    public Optional<Instant> arrival() {
        return arrival;
    }

    /** How many keys exist at {@link #revision}. */
    public long keys() throws IOException {
        BitSet superseded = supersededAt(revision);
        long[] keys = {0};
        heads.scan((number, head) -> keys[0] +=
                superseded.get(number) || head.isTombstone() || head.key().isEmpty() ? 0 : 1);
        return keys[0];
    }

    /** The oldest revision whose keys the records still hold. */
    public long oldestRevision() {
        return Math.max(Keyspace.EMPTY_REVISION, snapshotCompaction);
    }

    /** The cluster's compact revision at {@link #revision}; 0 = none. */
    long compactRevision() {
        return compaction;
    }

    /** Visits the records that a reader sees at this revision, oldest first. */
    public void scanVisible(long at, BoltFile.Visitor visitor) throws IOException {
        BitSet omitted = supersededAt(at);
        heads.scan((number, head) -> {
            if (head.key().isEmpty() || head.isTombstone() || head.revision().main() > at) {
                omitted.set(number);
            }
        });
        scan("reading revision " + at, omitted, visitor);
    }

    /** Visits the records of etcd's bucket {@code key}, oldest first. */
    void scan(String step, BitSet omitted, BoltFile.Visitor visitor) throws IOException {
        int[] number = {0};
        BoltFile.Visitor filter = (key, value) -> {
            if (!omitted.get(number[0]++)) {
                visitor.visit(key, value);
            }
            workspace.progress(step, number[0], heads.count());
        };
        snapshot.scan(heads, filter);
        DataInputStream in = appended.in();
        for (long i = 0; i < appendedRecords; i++) {
            filter.visit(readPart(in), readPart(in));
        }
    }

    static void writePart(DataOutputStream out, byte[] part) throws IOException {
        out.writeInt(part.length);
        out.write(part);
    }

    static byte[] readPart(DataInputStream in) throws IOException {
        byte[] part = new byte[in.readInt()];
        in.readFully(part);
        return part;
    }

    /** The records that a reader at this revision no longer sees because of a later one. */
    BitSet supersededAt(long at) throws IOException {
        return heads.superseded(finishedCompaction, at);
    }

    /** Whether the records that this hash covers are all here. */
    public boolean covers(HashKVResponse hash) {
        return hash.getHashRevision() <= revision && Math.max(0, hash.getCompactRevision()) >= snapshotCompaction;
    }

    /**
     * Of the compacted records, HashKV counts the visible ones; but all that were kept, if no key is left. Of the
     * keyless records that bump the revision it counts the newest; akkad up to c37a5dea counted all.
     */
    public boolean matches(HashKVResponse hash) throws IOException {
        BitSet olderBumps = new BitSet();
        heads.scan((number, head) -> olderBumps.set(number, head.key().isEmpty()));
        olderBumps.clear(Math.max(0, olderBumps.length() - 1));
        return matches(hash, olderBumps) || (!olderBumps.isEmpty() && matches(hash, new BitSet()));
    }

    private boolean matches(HashKVResponse hash, BitSet hidden) throws IOException {
        return hashKv(hash, hash.getHashRevision(), hidden) == hash.getHash()
                || hashKv(hash, hash.getCompactRevision(), hidden) == hash.getHash();
    }

    private int hashKv(HashKVResponse bounds, long seenAt, BitSet hidden) throws IOException {
        BitSet omitted = supersededAt(seenAt);
        omitted.or(hidden);
        heads.scan((number, head) -> {
            long main = head.revision().main();
            boolean isHidden = main <= bounds.getCompactRevision() && (omitted.get(number) || head.isTombstone());
            omitted.set(number, isHidden || main > bounds.getHashRevision());
        });
        CRC32C crc = new CRC32C();
        crc.update(Bytes.utf8(Bucket.REVISIONS_NAME).unsafeArray());
        scan("hashing", omitted, (key, value) -> {
            crc.update(key);
            crc.update(value);
        });
        return (int) crc.getValue();
    }

    Heads heads() {
        return heads;
    }

    /** Of the leases that the changes name; 0 = unknown. */
    Map<Long, Long> leaseTtls() {
        return leaseTtls;
    }

    /** The snapshot's, except {@code key}. Not to be changed. */
    SortedMap<String, SortedMap<Bytes, Bytes>> buckets() {
        return buckets;
    }

    @Override
    public void close() throws IOException {
        try (snapshot;
                heads) {
            appended.close();
        }
    }
}
