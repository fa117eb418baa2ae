package dev.akkad.store;

import static dev.akkad.base.Checks.check;

import dev.akkad.base.Bytes;
import dev.akkad.mvcc.Revision;
import dev.akkad.store.level.LevelDamagedException;
import dev.akkad.store.level.LevelDb;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.level.StoreHandle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's store in LevelDB, with write-behind.
 *
 * <p>One thread stages and seals, one writes sealed batches, and any number read. Readers look first in a map of the
 * revisions that are not yet durable; the other buckets are entirely in memory. Each batch is one synced write that
 * includes the applied index, so the disk always reflects an exact prefix of the log.
 *
 * <p>The reported size, which the quota counts, is that of the records and not of the files: the live bytes, tracked
 * exactly with each batch, plus what compactions have removed since the tables were last rewritten.
 *
 * <p>Reads throw {@link UncheckedIOException} on a disk error.
 */
public final class LevelStore implements CheckpointStore {
    /** The files are measured again after this many bytes or batches. */
    private static final long BYTES_BETWEEN_MEASUREMENTS = 4L * 1024 * 1024;

    private static final int BATCHES_BETWEEN_MEASUREMENTS = 256;
    /** {@link #reclaim} rewrites the tables above this much garbage; the threshold grows with the store. */
    private static final long COMPACT_AFTER_BYTES = 64L * 1024 * 1024;

    /** The threshold is at least this fraction of the live bytes, because a rewrite copies all of them. */
    private static final int COMPACT_AFTER_SHARE = 4;
    /** The threshold is at most this fraction of the quota, so that garbage does not fill it. */
    private static final int COMPACT_AFTER_QUOTA_SHARE = 8;

    /** Upper bound on the tables' overhead: flushed logs, plus a fraction for blocks and indexes. */
    private static final long OVERHEAD_BYTES = 8L * 1024 * 1024;

    private static final int OVERHEAD_SHARE = 8;

    /** Garbage that is worth a rewrite while the disk is nearly full. */
    static final long SCARCE_BYTES = 1024 * 1024;

    /** On a nearly full disk, a rewrite stops once cursors pin this many bytes of replaced tables. */
    private static final long PINNED_BYTES_MAX = 16L * 1024 * 1024;

    /** The size of records at least this large is remembered, so that removing them needs no read. */
    private static final int LARGE_BYTES = 16 * 1024;

    private final StoreHandle handle;
    private final SpaceGuard space;
    private final Object writer;
    private final Buckets buckets;
    private final PendingRevisions revisions = new PendingRevisions();
    private final StagingArea staging = new StagingArea();
    /** Sizes of the large revisions on disk: those written since opening, and those seen by the first scan. */
    private final Map<Revision, Long> large = new ConcurrentHashMap<>();

    private final AtomicBoolean isScanned = new AtomicBoolean();
    private final AtomicLong pendingBytes = new AtomicLong();
    private final AtomicLong pendingLiveBytes = new AtomicLong();
    /** Estimate of the bytes that compactions removed but the files still hold. */
    private final AtomicLong garbageBytes = new AtomicLong();

    /** Held while bytes move between counters, so that they are always counted exactly once. */
    private final Object counting = new Object();

    private volatile long appliedIndex;
    private volatile long appliedTerm;
    private volatile StoreFormat.Meta durable;
    private long bytesSinceMeasured;
    private int batchesSinceMeasured;
    private long nextBatch;
    private boolean closed;

    private LevelStore(StoreHandle handle, SpaceGuard space, Object writer, LevelDb db) throws IOException {
        this.handle = handle;
        this.space = space;
        this.writer = writer;
        this.durable = readMeta(db);
        this.appliedIndex = durable.index();
        this.appliedTerm = durable.term();
        this.buckets = Buckets.load(db);
        long live = durable.liveBytes();
        garbageBytes.set(Math.max(0, db.tableBytes() - live - live / OVERHEAD_SHARE - OVERHEAD_BYTES));
    }

    /** Opens the store at its durable state, and fences off its previous writer. */
    static LevelStore open(StoreHandle handle, SpaceGuard space) throws IOException {
        handle.join();
        try {
            // Fence first: a late batch from the previous writer would roll the state back.
            Object writer = new Object();
            handle.takeOver(writer);
            return handle.read(db -> new LevelStore(handle, space, writer, db));
        } catch (IOException | RuntimeException e) {
            handle.leave();
            throw e;
        }
    }

    private static StoreFormat.Meta readMeta(LevelDb db) throws IOException {
        byte[] value = db.get(StoreFormat.META_KEY);
        if (value == null) {
            return StoreFormat.Meta.EMPTY;
        }
        StoreFormat.Meta meta = StoreFormat.decodeMeta(value);
        if (meta == null) {
            throw new LevelDamagedException("store " + db.directory() + " is damaged: its meta record is unreadable");
        }
        return meta;
    }

    @Override
    public void putRevision(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        Staged record = Staged.put(revision, tombstone, encodedKeyValue);
        revisions.stage(revision, record);
        stage(record, record.liveBytes());
    }

    @Override
    public void deleteRevision(Revision revision, boolean tombstone) {
        Staged before = revisions.find(revision);
        Staged record = Staged.removal(revision, tombstone, before != null);
        revisions.stage(revision, record);
        stage(record, before == null ? 0 : -before.liveBytes());
    }

    @Override
    public void put(Bucket bucket, Bytes key, Bytes value) {
        Staged record = Staged.record(StoreFormat.bucketKey(bucket, key.unsafeArray()), value);
        Bytes before = buckets.put(bucket, key, value);
        stage(record, record.liveBytes() - liveBytes(key, before));
    }

    @Override
    public void delete(Bucket bucket, Bytes key) {
        Bytes before = buckets.remove(bucket, key);
        if (before != null) {
            Staged record = Staged.record(StoreFormat.bucketKey(bucket, key.unsafeArray()), null);
            stage(record, -liveBytes(key, before));
        }
    }

    private static long liveBytes(Bytes key, @Nullable Bytes value) {
        return value == null ? 0 : 1L + key.length() + value.length();
    }

    private void stage(Staged record, long liveBytesDelta) {
        staging.add(record, liveBytesDelta);
        pendingBytes.addAndGet(record.heldBytes());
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
        Staged pending = revisions.find(revision);
        if (pending != null) {
            return pending.isTombstone() ? null : pending.value();
        }
        byte[] key = StoreFormat.revisionKey(revision, false);
        try {
            byte[] value = handle.get(key);
            if (value == null) {
                handle.requireWhole(writer);
                return null;
            }
            return Bytes.wrap(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void scanRevisions(long fromMain, long toMain, RevisionVisitor visitor) {
        try {
            revisions.scan(handle, fromMain, toMain, isScanned.getAndSet(true) ? visitor : measuring(visitor));
            handle.requireWhole(writer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RevisionVisitor measuring(RevisionVisitor visitor) {
        return (revision, tombstone, encoded) -> {
            if (encoded.length() >= LARGE_BYTES) {
                large.put(revision, Staged.put(revision, tombstone, encoded).liveBytes());
            }
            return visitor.visit(revision, tombstone, encoded);
        };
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
        List<StagedBatch> batches = ((StagingArea.Run) sealed).batches();
        long done = nextBatch - batches.get(0).number(); // written by an attempt that ran out of space
        check(
                done >= 0 && done < batches.size(),
                "batch %d (expected: %d)",
                batches.get(0).number(),
                nextBatch);
        for (StagedBatch batch : batches.subList((int) done, batches.size())) {
            write(batch);
        }
    }

    private void write(StagedBatch batch) throws IOException {
        space.checkAwaited(batch.diskBytes());
        long removed = bytesRemovedBy(batch);
        StoreFormat.Meta meta =
                new StoreFormat.Meta(batch.index(), batch.term(), durable.liveBytes() + batch.liveBytes() - removed);
        byte[] metaBytes = StoreFormat.encode(meta);
        if (batch.records().stream().anyMatch(record -> record.value() == null)) {
            handle.removes(writer);
        }
        handle.write(writer, true, out -> {
            for (Staged record : batch.records()) {
                if (record.value() == null) {
                    out.delete(record.key());
                } else {
                    out.put(record.key(), record.value().unsafeArray());
                }
            }
            out.put(StoreFormat.META_KEY, metaBytes);
        });
        synchronized (counting) {
            durable = meta;
            pendingLiveBytes.addAndGet(-batch.liveBytes());
            garbageBytes.addAndGet(removed);
        }
        nextBatch++;
        noteSizes(batch);
        revisions.forget(batch.records());
        pendingBytes.addAndGet(-batch.bytes());
        capGarbageIfDue(batch);
    }

    /** Size of the removed records that were already on disk. All earlier batches are written by now. */
    private long bytesRemovedBy(StagedBatch batch) throws IOException {
        long removed = 0;
        for (Staged record : batch.records()) {
            if (record.removesUnknownSize()) {
                Long known = large.get(record.revision());
                removed += known == null ? bytesOnDisk(record.key()) : known;
            }
        }
        return removed;
    }

    private long bytesOnDisk(byte[] key) throws IOException {
        byte[] value = handle.get(key);
        return value == null ? 0 : key.length + value.length;
    }

    private void noteSizes(StagedBatch batch) {
        for (Staged record : batch.records()) {
            Revision revision = record.revision();
            if (revision != null && record.value() == null) {
                large.remove(revision);
            } else if (revision != null && record.liveBytes() >= LARGE_BYTES) {
                large.put(revision, record.liveBytes());
            }
        }
    }

    private void capGarbageIfDue(StagedBatch batch) throws IOException {
        bytesSinceMeasured += batch.bytes();
        batchesSinceMeasured++;
        if (bytesSinceMeasured > BYTES_BETWEEN_MEASUREMENTS || batchesSinceMeasured > BATCHES_BETWEEN_MEASUREMENTS) {
            bytesSinceMeasured = 0;
            batchesSinceMeasured = 0;
            capGarbage();
        }
    }

    /** Caps the garbage estimate by the file sizes, because LevelDB also drops deleted records in the background. */
    private void capGarbage() throws IOException {
        long room = Math.max(0, handle.read(LevelDb::fileBytes) - durable.liveBytes());
        garbageBytes.updateAndGet(known -> Math.min(known, room));
    }

    @Override
    public long durableIndex() {
        return durable.index();
    }

    @Override
    public long pendingBytes() {
        return pendingBytes.get();
    }

    /**
     * Live bytes plus garbage. Not the file size: LevelDB's log can take megabytes for a store of kilobytes, and
     * shrinks by itself.
     */
    @Override
    public long sizeBytes() {
        synchronized (counting) {
            return Math.max(1, sizeInUseBytes() + garbageBytes.get());
        }
    }

    @Override
    public long sizeInUseBytes() {
        synchronized (counting) {
            return Math.max(0, durable.liveBytes() + pendingLiveBytes.get());
        }
    }

    @Override
    public Snapshot snapshot() {
        try {
            return LevelSnapshot.of(handle);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public EtcdFile etcdFile() {
        try {
            return new StoreEtcdFile(LevelView.of(handle));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public LogOverflow overflow() throws IOException {
        // The next start deletes a file of this name, in case the process dies before unlinking it.
        return OverflowFile.open(handle.directory().resolveSibling("store-0.part"), space);
    }

    /**
     * Rewrites tables without deleted records once there are enough of them; call it on a background thread.
     *
     * @param quotaBytes 0 = none
     */
    public void reclaim(long quotaBytes) throws IOException {
        long enough = Math.max(COMPACT_AFTER_BYTES, sizeInUseBytes() / COMPACT_AFTER_SHARE);
        if (quotaBytes > 0) {
            enough = Math.min(enough, Math.max(1, quotaBytes / COMPACT_AFTER_QUOTA_SHARE));
        }
        if (garbageBytes.get() >= (space.low() ? Math.min(enough, SCARCE_BYTES) : enough)) {
            compact();
        }
    }

    /** Rewrites all tables without deleted records; reads and writes continue meanwhile. */
    public void compact() throws IOException {
        space.checkRewrite();
        // Count the garbage as freed already, so that the quota does not refuse writes during the rewrite.
        long freed = garbageBytes.getAndSet(0);
        boolean done = false;
        LevelDb db = handle.retain();
        try {
            AtomicBoolean hasBegun = new AtomicBoolean(); // the first step deletes what is no longer pinned
            db.compact(StoreFormat.META_KEY, LevelDb.endKey(), () -> {
                long roomBytes = space.checkRewrite();
                if (hasBegun.getAndSet(true) && space.low() && db.pinnedBytes() > PINNED_BYTES_MAX) {
                    throw new NoSpaceException("no space to rewrite " + db.directory() + " while it is being copied");
                }
                return roomBytes;
            });
            done = true;
        } finally {
            handle.release();
            if (!done) {
                garbageBytes.addAndGet(freed);
            }
        }
    }

    /** Releases the database. Batches that are not durable are discarded; running reads may finish. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            handle.leave();
        }
    }
}
