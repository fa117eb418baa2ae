package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineStore;
import dev.akkad.mvcc.Revision;
import dev.akkad.mvcc.RevisionCodec;
import dev.akkad.store.bolt.BoltFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A read-only view, directly on a snapshot file, of the data that a restore would import. */
final class SnapshotStore implements MachineStore {
    private final BoltFile database;
    private final boolean hasRevisions;
    private final Map<Bucket, SortedMap<Bytes, Bytes>> buckets = new EnumMap<>(Bucket.class);

    SnapshotStore(BoltFile database, boolean hasRevisions) throws IOException {
        this.database = database;
        this.hasRevisions = hasRevisions;
        for (Bucket bucket : Bucket.values()) {
            database.scan(bucket.etcdName(), (key, value) -> {
                if (SnapshotImport.keeps(bucket, Bytes.wrap(key))) {
                    records(bucket).put(Bytes.wrap(key), Bytes.wrap(value));
                }
            });
        }
    }

    private SortedMap<Bytes, Bytes> records(Bucket bucket) {
        return buckets.computeIfAbsent(bucket, empty -> new TreeMap<>());
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return records(bucket).get(key);
    }

    @Override
    public void scan(Bucket bucket, Visitor visitor) {
        for (Map.Entry<Bytes, Bytes> record : records(bucket).entrySet()) {
            if (!visitor.visit(record.getKey(), record.getValue())) {
                return;
            }
        }
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        if (!hasRevisions) {
            return;
        }
        boolean[] more = {true};
        try {
            database.scan(Bucket.REVISIONS_NAME, (key, value) -> {
                Revision at = RevisionCodec.decode(Bytes.wrap(key));
                if (more[0] && at.main() >= fromMain && at.main() < toMain) {
                    more[0] = visitor.visit(at, RevisionCodec.isTombstone(Bytes.wrap(key)), Bytes.wrap(value));
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long appliedIndex() {
        return RestoreArea.INDEX;
    }

    @Override
    public long appliedTerm() {
        return RestoreArea.TERM;
    }

    @Override
    public long sizeBytes() {
        return database.bytes();
    }

    @Override
    public long sizeInUseBytes() {
        return database.bytes();
    }

    @Override
    public @Nullable Bytes revision(Revision revision) {
        throw scansOnly();
    }

    @Override
    public void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        throw scansOnly();
    }

    @Override
    public void deleteRevision(Revision revision, boolean tombstone) {
        throw scansOnly();
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        throw scansOnly();
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        throw scansOnly();
    }

    @Override
    public void applied(long index, long term) {
        throw scansOnly();
    }

    private static UnsupportedOperationException scansOnly() {
        return new UnsupportedOperationException("a snapshot file supports only scans");
    }
}
