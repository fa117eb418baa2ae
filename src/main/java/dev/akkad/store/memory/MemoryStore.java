package dev.akkad.store.memory;

import static dev.akkad.base.Checks.check;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.LogOverflow;
import dev.akkad.store.table.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The store of one incarnation of KeyspaceActor: staged changes are visible at once and durable later. As on a real
 * disk, it shares its files with its successors, and can no longer read what they remove.
 */
final class MemoryStore implements CheckpointStore {
    private record Batch(long number, long appliedIndex, long term, List<Consumer<Contents>> changes, long bytes)
            implements Sealed {}

    private final Disk disk;
    private final Writes writes;
    private final Object process;
    private final Contents files;
    private final Contents visible;
    /** The removals from {@link #files} that this store found there or made itself. */
    private volatile long knownRemovals;

    private List<Consumer<Contents>> staged = new ArrayList<>();
    private int appliedChanges;
    private long stagedBytes;
    private long appliedBytes;
    private boolean appliedSinceSeal;
    private long sealed;
    private long written;
    private final AtomicLong pendingBytes = new AtomicLong();
    private volatile long durable;

    MemoryStore(Disk disk, Object process, Contents files) {
        this.disk = disk;
        this.writes = new Writes(disk, DiskFaults.File.STORE);
        this.process = process;
        this.files = files;
        this.visible = files.copy();
        this.knownRemovals = files.removals();
        this.durable = visible.index();
    }

    /** Applies a change at once to the visible contents, and later to the durable ones. */
    private void stage(long bytes, Consumer<Contents> change) {
        change.accept(visible);
        staged.add(change);
        stagedBytes += bytes;
        pendingBytes.addAndGet(bytes);
    }

    @Override
    public void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        Row stored = new Row(revision, tombstone, encodedKeyValue);
        stage(encodedKeyValue.length() + 1L, contents -> contents.put(stored));
        disk.listener().revised(revision, tombstone, encodedKeyValue);
    }

    @Override
    public void deleteRevision(Revision revision, boolean tombstone) {
        Row stored = visible.revisions().get(revision);
        check(stored != null && stored.tombstone() == tombstone, "nothing to delete at %s", revision);
        stage(1, contents -> contents.remove(revision));
    }

    @Override
    public @Nullable Bytes revision(Revision revision) {
        disk.faults().reads();
        if (isOvertaken() && !files.revisions().containsKey(revision)) {
            throw replaced();
        }
        Row stored = visible.revisions().get(revision);
        return stored == null || stored.tombstone() ? null : stored.value();
    }

    private boolean isOvertaken() {
        return !disk.isWriter(this) && files.removals() != knownRemovals;
    }

    private static UncheckedIOException replaced() {
        return new UncheckedIOException(new IOException("the store has a new writer"));
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        if (isOvertaken()) {
            throw replaced();
        }
        if (fromMain >= toMain) {
            return;
        }
        Map<Revision, Row> range = visible.revisions().subMap(new Revision(fromMain, 0), new Revision(toMain, 0));
        for (Row row : range.values()) {
            if (!visitor.visit(row.revision(), row.tombstone(), row.value())) {
                return;
            }
        }
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        stage(key.length() + value.length() + 1L, contents -> contents.put(bucket, key, value));
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        stage(1, contents -> contents.remove(bucket, key));
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return visible.bucket(bucket).get(key);
    }

    @Override
    public void scan(Bucket bucket, Visitor visitor) {
        visible.buckets.scan(bucket, visitor);
    }

    @Override
    public void applied(long index, long term) {
        check(index >= visible.index(), "applied %d after %d", index, visible.index());
        visible.applied(index, term);
        appliedChanges = staged.size();
        appliedBytes = stagedBytes;
        appliedSinceSeal = true;
        disk.listener().applied(index, term);
    }

    @Override
    public long appliedIndex() {
        return visible.index();
    }

    @Override
    public long appliedTerm() {
        return visible.term();
    }

    @Override
    public long sizeBytes() {
        return Math.max(1, visible.bytes());
    }

    @Override
    public long sizeInUseBytes() {
        return visible.bytes();
    }

    @Override
    public @Nullable Sealed seal() {
        if (!appliedSinceSeal) {
            return null;
        }
        List<Consumer<Contents>> batch = List.copyOf(staged.subList(0, appliedChanges));
        staged = new ArrayList<>(staged.subList(appliedChanges, staged.size()));
        Batch next = new Batch(sealed, visible.index(), visible.term(), batch, appliedBytes);
        stagedBytes -= appliedBytes;
        appliedBytes = 0;
        appliedChanges = 0;
        appliedSinceSeal = false;
        sealed++;
        return next;
    }

    @Override
    public void write(Sealed batch) throws IOException {
        synchronized (disk) {
            writeBatch((Batch) batch);
        }
    }

    private void writeBatch(Batch next) throws IOException {
        check(next.number() == written, "batch %d (expected: %d)", next.number(), written);
        disk.require(process);
        if (!disk.isWriter(this) || writes.hasFailed()) {
            throw new IOException(writes.hasFailed() ? "the store failed before" : "the store has a new writer");
        }
        writes.run(() -> {
            next.changes().forEach(change -> change.accept(disk.store()));
            knownRemovals = files.removals();
            disk.store().applied(next.appliedIndex(), next.term());
            durable = next.appliedIndex();
            disk.listener().stored(durable);
        });
        written++;
        pendingBytes.addAndGet(-next.bytes());
    }

    @Override
    public long durableIndex() {
        return durable;
    }

    @Override
    public long pendingBytes() {
        return pendingBytes.get();
    }

    @Override
    public Snapshot snapshot() {
        synchronized (disk) {
            Contents stored = disk.store();
            return new MemorySnapshot(stored.index(), stored.term(), ByteBuffer.wrap(stored.encode()));
        }
    }

    @Override
    public EtcdFile etcdFile() {
        synchronized (disk) {
            return disk.store().etcdFile();
        }
    }

    @Override
    public void close() {}

    @Override
    public LogOverflow overflow() {
        return new MemoryOverflow();
    }
}
