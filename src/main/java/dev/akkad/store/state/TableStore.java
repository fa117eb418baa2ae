package dev.akkad.store.state;

import static dev.akkad.base.Checks.check;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.IndexCacheStorage;
import dev.akkad.machine.mvcc.RecentLists;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.mvcc.RevisionHead;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.Buckets;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.LogOverflow;
import dev.akkad.store.records.StoreEtcdFile;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreSnapshot;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.state.StagingArea.Part;
import dev.akkad.store.table.IndexCacheFile;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.TableSet;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's store: {@link Tables} with write-behind.
 *
 * <p>One thread stages and seals, one writes sealed batches, and any number read. Readers look first at the
 * revisions that are not yet durable; the other buckets are entirely in memory. Each batch is one commit that includes
 * the applied index, so the disk always reflects an exact prefix of the log.
 *
 * <p>The size that the quota counts is that of the records and not of the files: the live ones, plus the
 * removed ones that tables still hold. Reads throw {@link UncheckedIOException} on a disk error.
 */
public final class TableStore implements CheckpointStore {
    /** Background work that its caller paces. */
    public interface Steps extends AutoCloseable {
        /** Returns false once there is nothing more to do. */
        boolean step() throws IOException;

        @Override
        default void close() {}
    }

    /** {@link #reclaim} leaves this much garbage, or as much as is live: a copy then frees more than it writes. */
    private static final long GARBAGE_BYTES = 64L << 20;
    /** But at most this fraction of the quota, so that garbage does not fill it. */
    private static final int GARBAGE_QUOTA_SHARE = 8;
    /** And at most this while the disk is nearly full. */
    static final long SCARCE_BYTES = 1 << 20;

    /** Removed records keep their slots until their table is copied, which is done once those take this much heap. */
    private static final long GARBAGE_SLOT_BYTES = HeapPlan.ofThisProcess().garbageSlotBytes();

    private final Tables tables;
    private final RecentLists recentLists = new WeakLists();
    private final WeakValues largeValues = new WeakValues();
    private final SpaceGuard space;
    private final Optional<IndexCacheStorage> indexCache;
    private final Buckets buckets;
    private final PendingRevisions revisions = new PendingRevisions();
    private final StagingArea staging = new StagingArea();
    private final AtomicLong pendingBytes = new AtomicLong();
    private final AtomicLong pendingLiveBytes = new AtomicLong();
    private final AtomicLong pendingAccountedBytes = new AtomicLong();
    private final AtomicInteger defragmentations = new AtomicInteger();
    /** Held while bytes move from pending to durable, so that they are always counted exactly once. */
    private final Object counting = new Object();

    private volatile long appliedIndex;
    private volatile long appliedTerm;
    private volatile TableSet durable;
    private long nextBatch;
    private boolean closed;

    /** Opens the store at its durable state, and locks out its previous writer. */
    public TableStore(Tables tables, SpaceGuard space) throws IOException {
        this(tables, space, Optional.of(new IndexCacheFile(tables, space)));
    }

    private TableStore(Tables tables, SpaceGuard space, Optional<IndexCacheStorage> indexCache) throws IOException {
        this.tables = tables;
        this.indexCache = indexCache;
        this.space = space;
        // Lock it out first: a late batch from the previous writer would change the state that is read here.
        tables.takeOver(this);
        Tables.View view = tables.view();
        view.rows().close();
        this.durable = view.state();
        this.appliedIndex = durable.index();
        this.appliedTerm = durable.term();
        this.buckets = new Buckets(view.buckets());
    }

    /**
     * Lets {@code changes} stage on the tables, and returns the records that its whole batches would leave. Writes
     * nothing: the store has no index cache, which a load may delete.
     */
    public static StoreView preview(Tables tables, Consumer<MachineStore> changes) throws IOException {
        try (TableStore store = new TableStore(tables, SpaceGuard.without(tables.directory()), Optional.empty())) {
            changes.accept(store);
            StagedBatch all = new StagedBatch();
            for (Part part; (part = store.staging.seal()) != null; ) {
                all.addAll(part.batch());
            }
            return new StagedView(tables.view(), all, store.appliedIndex, store.appliedTerm);
        }
    }

    @Override
    public void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        Row row = new Row(revision, tombstone, encodedKeyValue);
        int keyBytes = StoreFormat.revisionKeyBytes(tombstone);
        long accounted = (long) TableSet.SLOT_BYTES + revisions.put(row, staging.unapplied().rows);
        staging.unapplied().accountedBytes += accounted;
        pendingAccountedBytes.addAndGet(accounted);
        staging.unapplied().diskBytes += tombstone ? encodedKeyValue.length() : 0; // the index repeats its key

        countStaged(keyBytes, encodedKeyValue, (long) keyBytes + encodedKeyValue.length());
    }

    @Override
    public void deleteRevision(Revision revision, boolean tombstone) {
        revisions.remove(revision);
        staging.unapplied().removed.add(revision);
        countStaged(StoreFormat.revisionKeyBytes(tombstone), null, 0);
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        stage(bucket, key, buckets.put(bucket, key, value), value);
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        Bytes before = buckets.remove(bucket, key);
        if (before != null) {
            stage(bucket, key, before, null);
        }
    }

    private void stage(Bucket bucket, Bytes name, @Nullable Bytes before, @Nullable Bytes value) {
        Bytes key = Bytes.wrap(StoreFormat.bucketKey(bucket, name.unsafeArray()));
        staging.unapplied().buckets.put(key, value);
        countStaged(key.length(), value, liveBytes(key, value) - liveBytes(key, before));
    }

    private static long liveBytes(Bytes key, @Nullable Bytes value) {
        return value == null ? 0 : (long) key.length() + value.length();
    }

    private void countStaged(int keyBytes, @Nullable Bytes value, long liveBytesDelta) {
        pendingBytes.addAndGet(staging.unapplied().count(keyBytes, value, liveBytesDelta));
        pendingLiveBytes.addAndGet(liveBytesDelta);
    }

    @Override
    public @Nullable Bytes get(Bucket bucket, Bytes key) {
        return buckets.get(bucket, key);
    }

    @Override
    public void scan(Bucket bucket, Visitor visitor) {
        buckets.scan(bucket, visitor);
    }

    /** Throws instead of returning null if a successor of this store may have removed the revision. */
    @Override
    public @Nullable Bytes revision(Revision revision) {
        if (revisions.isRemoved(revision)) {
            return null;
        }
        Bytes shared = largeValues.find(revision);
        if (shared != null) {
            return shared;
        }
        Row pending = revisions.find(revision);
        try {
            Row row = pending != null ? pending : tables.row(revision);
            if (row == null) {
                tables.requireWhole(this);
            }
            return row == null || row.tombstone() ? null : largeValues.offer(revision, row.value());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int length(Revision revision) {
        boolean isDurable = !revisions.isRemoved(revision) && revisions.find(revision) == null;
        int recordBytes = isDurable ? tables.current().recordBytes(revision) : 0;
        return recordBytes > 0 ? recordBytes - RevisionCodec.LENGTH : CheckpointStore.super.length(revision);
    }

    @Override
    public Optional<IndexCacheStorage> indexCacheStorage() {
        return indexCache;
    }

    @Override
    public RecentLists recentLists() {
        return recentLists;
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        scanRevisionsFrom(PendingRevisions.startOf(fromMain), toMain, visitor);
    }

    @Override
    public void scanRevisionsFrom(Revision from, long toMain, RevisionVisitor visitor) {
        scan(
                new PendingRevisions.Form<>(tables::rows, Row::revision, row -> row),
                from,
                toMain,
                row -> visitor.visit(row.revision(), row.tombstone(), row.value()));
    }

    @Override
    public void scanHeads(long fromMain, long toMain, Predicate<RevisionHead> visitor) {
        scan(
                new PendingRevisions.Form<>(tables::heads, RevisionHead::revision, Row::head),
                PendingRevisions.startOf(fromMain),
                toMain,
                visitor);
    }

    @Override
    public void scanChecksums(long fromMain, long toMain, ChecksumVisitor visitor) {
        revisions.scanChecksums(tables, fromMain, toMain, visitor);
        try {
            tables.requireWhole(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> void scan(PendingRevisions.Form<T> form, Revision from, long toMain, Predicate<T> visitor) {
        try {
            revisions.scan(form, from, toMain, visitor);
            tables.requireWhole(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void applied(long index, long term) {
        check(index >= appliedIndex, "applied %d after %d", index, appliedIndex);
        staging.applied(index, term);
        appliedTerm = term;
        appliedIndex = index;
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public long appliedTerm() {
        return appliedTerm;
    }

    @Override
    public @Nullable Sealed seal() {
        return staging.seal();
    }

    @Override
    public synchronized void write(Sealed sealed) throws IOException {
        Part part = (Part) sealed;
        check(part.number() == nextBatch, "batch %d (expected: %d)", part.number(), nextBatch);
        StagedBatch batch = part.batch();
        space.checkCommit(batch.diskBytes);
        try {
            tables.write(
                    this,
                    new Tables.Batch(
                            part.appliedIndex(),
                            part.term(),
                            () -> PendingRows.rowsOf(batch.rows),
                            batch.removed,
                            batch.buckets));
        } catch (IOException e) {
            throw space.failed(SpaceGuard.Writer.STORE, e);
        }
        space.succeeded(SpaceGuard.Writer.STORE);
        count(batch.liveBytes);
        nextBatch++;
        revisions.forget(batch);
        pendingBytes.addAndGet(-batch.heldBytes);
        pendingAccountedBytes.addAndGet(-batch.accountedBytes);
    }

    /** Takes the sizes of the last commit. Synchronized: that must not be a batch which still counts as pending. */
    private synchronized void count(long writtenLiveBytes) {
        synchronized (counting) {
            durable = tables.current();
            pendingLiveBytes.addAndGet(-writtenLiveBytes);
        }
    }

    @Override
    public long durableIndex() {
        return durable.index();
    }

    @Override
    public long pendingBytes() {
        return pendingBytes.get();
    }

    /** Garbage counts as freed while a defragmentation runs, so that the quota does not refuse writes meanwhile. */
    @Override
    public long sizeBytes() {
        synchronized (counting) {
            return Math.max(1, sizeInUseBytes() + (defragmentations.get() > 0 ? 0 : durable.garbageBytes()));
        }
    }

    @Override
    public long sizeInUseBytes() {
        synchronized (counting) {
            return Math.max(0, durable.liveBytes() + pendingLiveBytes.get());
        }
    }

    @Override
    public long heapBytes() {
        long pending = pendingAccountedBytes.get(); // first, so that a batch which is written just now is not missed
        TableSet state = durable;
        return pending + state.slotBytes() - Math.min(state.garbageSlotBytes(), GARBAGE_SLOT_BYTES);
    }

    @Override
    public synchronized void release() {
        buckets.map(Bucket.LEASE).clear();
        buckets.map(Bucket.META).keySet().removeIf(Lease::isOwnerKey);
        durable = durable.withoutTables();
        tables.discardWhenClosed();
    }

    @Override
    public Overhead overhead() {
        TableSet state = durable;
        return new Overhead(
                defragmentations.get() > 0 ? state.liveOverheadBytes() : state.overheadBytes(),
                state.liveOverheadBytes());
    }

    @Override
    public Snapshot snapshot() {
        return new StoreSnapshot(view());
    }

    @Override
    public EtcdFile etcdFile() {
        return new StoreEtcdFile(view(), "");
    }

    StoreView view() {
        try {
            return new TableView(tables.view());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public LogOverflow overflow() throws IOException {
        // The next start deletes a file of this name, in case the process dies before unlinking it.
        return OverflowFile.open(tables.directory().resolveSibling("store-0.part"), space);
    }

    /**
     * Deletes or copies one table, if there is too much garbage.
     *
     * @param quotaBytes 0 = none
     * @return false if there was nothing to do
     */
    public boolean reclaim(long quotaBytes) throws IOException {
        if (durable.garbageSlotBytes() > GARBAGE_SLOT_BYTES) {
            return free(0, Long.MAX_VALUE);
        }
        long allowed = space.low() ? SCARCE_BYTES : Math.max(GARBAGE_BYTES, sizeInUseBytes());
        return free(quotaBytes > 0 ? Math.min(allowed, quotaBytes / GARBAGE_QUOTA_SHARE) : allowed, Long.MAX_VALUE);
    }

    /** Frees all garbage that there is now; reads and writes continue meanwhile. */
    public Steps defragment() {
        long newest = tables.upkeep().newestTable();
        defragmentations.incrementAndGet();
        return new Steps() {
            @Override
            public boolean step() throws IOException {
                return free(0, newest);
            }

            @Override
            public void close() {
                defragmentations.decrementAndGet();
            }
        };
    }

    /** {@link #defragment} without pauses. */
    public void defragmentAll() throws IOException {
        try (Steps steps = defragment()) {
            for (boolean more = true; more; ) {
                more = steps.step();
            }
        }
    }

    private boolean free(long garbageMax, long numberMax) throws IOException {
        try {
            boolean hasFreed = tables.upkeep().free(garbageMax, numberMax, space);
            count(0);
            return hasFreed;
        } catch (IOException e) {
            throw NoSpaceException.ifFull(e);
        }
    }

    /** @param listener gets the first read that finds damage, also one by a snapshot or a copy */
    public void onDamage(Consumer<IOException> listener) {
        tables.onDamage(listener);
    }

    /** Verifies about {@code bytesMax} more of the stored values. Returns false if that ended a pass over all. */
    public boolean scrub(long bytesMax) throws IOException {
        return tables.upkeep().scrub(bytesMax);
    }

    /** Batches that are not durable are discarded; running reads may finish. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            tables.leave();
        }
    }
}
