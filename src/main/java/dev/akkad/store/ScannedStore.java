package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.bolt.BoltFile;
import dev.akkad.store.records.Buckets;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A read-only store on records that can only be read in order: a snapshot file, or a stopped member's store. */
final class ScannedStore implements MachineStore {
    /** Visits all revisions in ascending order, until the visitor returns false. */
    @FunctionalInterface
    private interface Revisions {
        void scan(RevisionVisitor visitor) throws IOException;
    }

    @FunctionalInterface
    private interface Cursor {
        boolean next() throws IOException;
    }

    private final StoreFormat.Meta meta;
    private final Revisions revisions;
    private final Buckets buckets = new Buckets(Map.of());

    private ScannedStore(StoreFormat.Meta meta, Revisions revisions) {
        this.meta = meta;
        this.revisions = revisions;
    }

    /** The data that a restore would import. */
    static ScannedStore of(BoltFile database, boolean hasRevisions) throws IOException {
        ScannedStore store = new ScannedStore(
                new StoreFormat.Meta(RestoreArea.INDEX, RestoreArea.TERM, database.bytes()),
                hasRevisions ? visitor -> scan(database, visitor) : visitor -> {});
        for (Bucket bucket : Bucket.values()) {
            database.scan(bucket.etcdName(), (key, value) -> {
                if (SnapshotImport.keeps(bucket, Bytes.wrap(key))) {
                    store.buckets.put(bucket, Bytes.wrap(key), Bytes.wrap(value));
                }
            });
        }
        return store;
    }

    static ScannedStore of(StoreView view) throws IOException {
        return of(view, view::next);
    }

    /** Much quicker, but its revisions may lack their values. */
    static ScannedStore withoutValues(StoreView view) throws IOException {
        return of(view, view::nextLength);
    }

    private static ScannedStore of(StoreView view, Cursor cursor) throws IOException {
        ScannedStore store = new ScannedStore(view.meta(), visitor -> scan(view, cursor, visitor));
        for (view.rewind(); cursor.next(); ) {
            byte[] key = view.key();
            if (!StoreFormat.isRevisionKey(key) && !StoreFormat.isMetaKey(key)) {
                store.buckets.load(Bytes.wrap(key), Bytes.wrap(view.value()));
            }
        }
        return store;
    }

    private static void scan(BoltFile database, RevisionVisitor visitor) throws IOException {
        boolean[] more = {true};
        database.scan(Bucket.REVISIONS_NAME, (key, value) -> {
            Bytes at = Bytes.wrap(key);
            more[0] = more[0]
                    && visitor.visit(RevisionCodec.decode(at), RevisionCodec.isTombstone(at), Bytes.wrap(value));
        });
    }

    private static void scan(StoreView view, Cursor cursor, RevisionVisitor visitor) throws IOException {
        boolean more = true;
        for (view.rewind(); more && cursor.next(); ) {
            byte[] key = view.key();
            more = !StoreFormat.isRevisionKey(key)
                    || visitor.visit(StoreFormat.revision(key), StoreFormat.isTombstone(key), Bytes.wrap(view.value()));
        }
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return buckets.get(bucket, key);
    }

    @Override
    public void scan(Bucket bucket, Visitor visitor) {
        buckets.scan(bucket, visitor);
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        try {
            revisions.scan((at, tombstone, encoded) ->
                    at.main() < fromMain || at.main() < toMain && visitor.visit(at, tombstone, encoded));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long appliedIndex() {
        return meta.index();
    }

    @Override
    public long appliedTerm() {
        return meta.term();
    }

    @Override
    public long sizeBytes() {
        return meta.liveBytes();
    }

    @Override
    public long sizeInUseBytes() {
        return meta.liveBytes();
    }

    @Override
    public @Nullable Bytes revision(Revision revision) {
        throw scansOnly();
    }

    /** A machine asks for lengths to count the history of its tenants, which no reader of such a store needs. */
    @Override
    public int length(Revision revision) {
        return 0;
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
        return new UnsupportedOperationException("this store supports only scans");
    }
}
