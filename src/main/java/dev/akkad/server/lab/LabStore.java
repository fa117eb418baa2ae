package dev.akkad.server.lab;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.IndexCacheStorage;
import dev.akkad.machine.mvcc.RecentLists;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.LogOverflow;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A store whose writes can block, be slow, fail, or crash the process. Everything else is delegated. */
final class LabStore implements CheckpointStore {
    private final CheckpointStore real;
    private final DiskFault fault;
    private final Points points;

    LabStore(CheckpointStore real, DiskFault fault, Points points) {
        this.real = real;
        this.fault = fault;
        this.points = points;
    }

    @Override
    public void write(Sealed batch) throws IOException {
        fault.beforeWrite(points);
        points.hit(Point.BEFORE_COMMIT);
        real.write(batch);
        points.hit(Point.AFTER_COMMIT);
    }

    @Override
    @Nullable
    public Sealed seal() {
        return real.seal();
    }

    @Override
    public long durableIndex() {
        return real.durableIndex();
    }

    @Override
    public long pendingBytes() {
        return real.pendingBytes();
    }

    @Override
    public Snapshot snapshot() {
        return real.snapshot();
    }

    @Override
    public EtcdFile etcdFile() {
        return real.etcdFile();
    }

    @Override
    public LogOverflow overflow() throws IOException {
        return real.overflow();
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        real.put(bucket, key, value);
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        real.delete(bucket, key);
    }

    @Override
    @Nullable
    public Bytes get(Bucket bucket, Bytes key) {
        return real.get(bucket, key);
    }

    @Override
    public void scan(Bucket bucket, Visitor visitor) {
        real.scan(bucket, visitor);
    }

    @Override
    public void applied(long index, long term) {
        real.applied(index, term);
    }

    @Override
    public long appliedIndex() {
        return real.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return real.appliedTerm();
    }

    @Override
    public long sizeBytes() {
        return real.sizeBytes();
    }

    @Override
    public Overhead overhead() {
        return real.overhead();
    }

    @Override
    public long sizeInUseBytes() {
        return real.sizeInUseBytes();
    }

    @Override
    public void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        real.putRevision(revision, tombstone, encodedKeyValue);
    }

    @Override
    public void deleteRevision(Revision revision, boolean tombstone) {
        real.deleteRevision(revision, tombstone);
    }

    @Override
    @Nullable
    public Bytes revision(Revision revision) {
        return real.revision(revision);
    }

    @Override
    public int length(Revision revision) {
        return real.length(revision);
    }

    @Override
    public Optional<IndexCacheStorage> indexCacheStorage() {
        return real.indexCacheStorage();
    }

    @Override
    public RecentLists recentLists() {
        return real.recentLists();
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        real.scanRevisions(fromMain, toMain, visitor);
    }

    @Override
    public void scanHeads(long fromMain, long toMain, Predicate<RevisionHead> visitor) {
        real.scanHeads(fromMain, toMain, visitor);
    }

    @Override
    public void scanChecksums(long fromMain, long toMain, ChecksumVisitor visitor) {
        real.scanChecksums(fromMain, toMain, visitor);
    }

    @Override
    public void close() throws IOException {
        real.close();
    }

    @Override
    public void scanRevisionsFrom(Revision from, long toMain, RevisionVisitor visitor) {
        real.scanRevisionsFrom(from, toMain, visitor);
    }

    @Override
    public long heapBytes() {
        return real.heapBytes();
    }

    @Override
    public void release() {
        real.release();
    }
}
