package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.IndexCacheStorage;
import dev.akkad.machine.mvcc.RecentLists;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A store decorator that reports every changed bucket record to {@link StateHashes}. */
public record HashedStore(MachineStore store, StateHashes hashes) implements MachineStore {
    /** Wraps a store and hashes the records that it already holds. */
    public static HashedStore over(MachineStore store, StateHashes hashes) {
        for (Bucket bucket : Bucket.values()) {
            store.scan(bucket, (key, value) -> {
                hashes.change(bucket, key, null, value);
                return true;
            });
        }
        return new HashedStore(store, hashes);
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        hashes.change(bucket, key, store.get(bucket, key), value);
        store.put(bucket, key, value);
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        hashes.change(bucket, key, store.get(bucket, key), null);
        store.delete(bucket, key);
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return store.get(bucket, key);
    }

    @Override
    public void scan(Bucket bucket, Visitor visitor) {
        store.scan(bucket, visitor);
    }

    @Override
    public void applied(long index, long term) {
        store.applied(index, term);
    }

    @Override
    public long appliedIndex() {
        return store.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return store.appliedTerm();
    }

    @Override
    public long sizeBytes() {
        return store.sizeBytes();
    }

    @Override
    public long sizeInUseBytes() {
        return store.sizeInUseBytes();
    }

    @Override
    public void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        store.putRevision(revision, tombstone, encodedKeyValue);
    }

    @Override
    public void deleteRevision(Revision revision, boolean tombstone) {
        store.deleteRevision(revision, tombstone);
    }

    @Override
    public @Nullable Bytes revision(Revision revision) {
        return store.revision(revision);
    }

    @Override
    public Optional<IndexCacheStorage> indexCacheStorage() {
        return store.indexCacheStorage();
    }

    @Override
    public RecentLists recentLists() {
        return store.recentLists();
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        store.scanRevisions(fromMain, toMain, visitor);
    }

    @Override
    public void scanHeads(long fromMain, long toMain, Predicate<RevisionHead> visitor) {
        store.scanHeads(fromMain, toMain, visitor);
    }

    @Override
    public void scanChecksums(long fromMain, long toMain, ChecksumVisitor visitor) {
        store.scanChecksums(fromMain, toMain, visitor);
    }
}
