package dev.akkad.store;

import static dev.akkad.base.Checks.require;

import dev.akkad.store.journal.HistoryReplay;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalFormat;
import dev.akkad.store.journal.JournalHistory;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.JournalMark;
import dev.akkad.store.journal.JournalVerification;
import dev.akkad.store.journal.KeptRecords;
import dev.akkad.store.level.LevelCursor;
import dev.akkad.store.level.LevelDb;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.level.StoreHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft journal in LevelDB.
 *
 * <p>Opening verifies the checksum chain of all live records, starting at the mark record in the database, and compares
 * the end of the chain with the mark file. Dropping a prefix only moves the mark record, in the same synced batch as
 * the append. {@link #reclaim} deletes the dropped records later, after copying them to the {@link JournalHistory} if
 * one is kept.
 *
 * <p>One thread appends and another may reclaim; any thread may replay.
 */
public final class LevelJournal implements JournalLog {
    private static final Logger LOG = LoggerFactory.getLogger(LevelJournal.class);
    private static final int DELETES_PER_BATCH = 2_000;
    /** Tables are compacted after this many bytes have been deleted. */
    private static final long COMPACT_AFTER_BYTES = 16L * 1024 * 1024;
    /** The journal is busy if this much was appended between two calls of {@link #reclaim}. */
    private static final long BUSY_BYTES = 1024 * 1024;
    /** What a busy journal's tables may hold beside the live records, if the disk has the room. */
    private static final long BUSY_GARBAGE_BYTES = 256L * 1024 * 1024;

    private final StoreHandle handle;
    private final JournalMark markFile;
    private final SpaceGuard space;
    private final JournalHistory history;
    private final Object writer;
    private final JournalFormat format = new JournalFormat();
    private final KeptRecords kept;
    private final Object reclaiming = new Object();

    private int before;
    private int lastChecksum;
    private volatile long first;
    private volatile long last;
    private final AtomicLong droppedBytes = new AtomicLong();
    private final AtomicLong freshBytes = new AtomicLong();
    private volatile boolean closed;

    private long reclaimedTo;
    private long compactedAtBytes;
    private long movedAtBytes;

    private LevelJournal(
            StoreHandle handle,
            JournalMark markFile,
            SpaceGuard space,
            JournalHistory history,
            Object writer,
            JournalVerification verified) {
        this.handle = handle;
        this.history = history;
        this.writer = writer;
        this.markFile = markFile;
        this.space = space;
        this.kept = verified.kept();
        this.before = verified.mark().before();
        this.lastChecksum = verified.mark().checksum();
        this.first = kept.first();
        this.last = kept.last();
        this.reclaimedTo = verified.physicalFirst();
    }

    /**
     * Opens and verifies the journal, and fences off its previous writer.
     *
     * @param markPath the mark file; may be missing only if the journal has no records
     */
    static LevelJournal open(StoreHandle handle, Path markPath, SpaceGuard space, JournalHistory history)
            throws IOException {
        // Fence first: the previous writer must not change what is being verified.
        Object writer = new Object();
        handle.takeOver(writer);
        JournalVerification verified = JournalVerification.of(handle, markPath);
        if (!Files.exists(markPath)) {
            JournalMark.create(markPath);
        }
        handle.join();
        JournalMark markFile = null;
        try {
            if (history.isKept()) {
                history.begin();
            }
            markFile = JournalMark.open(markPath);
            LevelJournal journal = new LevelJournal(handle, markFile, space, history, writer, verified);
            // Count the space that the previous run dropped but did not reclaim.
            journal.compactedAtBytes = Math.min(0, verified.kept().bytes() - handle.read(LevelDb::tableBytes));
            journal.writeMark(true);
            return journal;
        } catch (IOException | RuntimeException e) {
            if (markFile != null) {
                markFile.close();
            }
            handle.leave();
            throw e;
        }
    }

    @Override
    public void append(List<Record> records, long compactedTo) throws IOException {
        if (records.isEmpty()) {
            return;
        }
        requireOpen();
        byte[][] values = new byte[records.size()][];
        int chain = lastChecksum;
        long bytes = 0;
        for (int i = 0; i < values.length; i++) {
            Record record = records.get(i);
            require(record.sequence() == last + 1 + i, "sequence: %d (expected: %d)", record.sequence(), last + 1 + i);
            values[i] = format.encode(record, chain);
            chain = JournalFormat.checksumOf(values[i]);
            bytes += values[i].length;
        }
        space.checkAwaited(bytes);
        long newLast = last + values.length;
        long newFirst = compactedTo > 0 ? kept.firstAbove(compactedTo, last + 1) : first;
        int newBefore = newFirst == first ? before : checksumBefore(newFirst);
        byte[] mark = JournalFormat.encode(new JournalFormat.Mark(newFirst, newBefore, newLast, chain));
        handle.write(writer, true, batch -> {
            for (int i = 0; i < values.length; i++) {
                batch.put(JournalFormat.key(records.get(i).sequence()), values[i]);
            }
            batch.put(JournalFormat.markKey(), mark);
        });
        boolean firstEver = last == 0;
        freshBytes.addAndGet(bytes);
        remember(records, values, newFirst, newBefore);
        // Sync the first mark: from then on, an empty journal is known to have lost its records.
        writeMark(firstEver || compactedTo > 0);
    }

    private int checksumBefore(long sequence) {
        return kept.checksum(sequence - 1);
    }

    private void remember(List<Record> records, byte[][] values, long newFirst, int newBefore) {
        for (int i = 0; i < values.length; i++) {
            kept.add(records.get(i).raftIndex(), JournalFormat.checksumOf(values[i]), values[i].length);
        }
        lastChecksum = JournalFormat.checksumOf(values[values.length - 1]);
        long bytesBefore = kept.bytes();
        kept.dropBefore(newFirst);
        droppedBytes.addAndGet(bytesBefore - kept.bytes());
        before = newBefore;
        first = newFirst;
        last = kept.last();
    }

    private void writeMark(boolean forced) throws IOException {
        markFile.write(new JournalMark.Content(first, last, lastChecksum));
        if (forced) {
            markFile.force();
        }
    }

    @Override
    public long firstSequence() {
        return first;
    }

    @Override
    public long lastSequence() {
        return last;
    }

    @Override
    public void replay(long from, long to, Visitor visitor) throws IOException {
        long next = Math.max(from, first);
        long end = Math.min(to, last);
        if (next > end) {
            return;
        }
        JournalFormat reader = new JournalFormat();
        LevelDb db = handle.retain();
        try (LevelCursor cursor = db.cursor(JournalFormat.key(next))) {
            while (next <= end) {
                boolean found = cursor.next() && JournalFormat.isRecordKey(cursor.key());
                if (!found || JournalFormat.sequence(cursor.key()) != next) {
                    throw new JournalDamagedException("journal " + db.directory() + ": record " + next + " is missing");
                }
                Record record = reader.decode(next, cursor.value());
                if (record == null) {
                    throw new JournalDamagedException("journal " + db.directory() + ": record " + next + " is damaged");
                }
                visitor.visit(record);
                next++;
            }
        } finally {
            handle.release();
        }
    }

    /**
     * Visits every record still on disk, in order: the history, if kept, then dropped records that are not yet deleted,
     * then the live ones. Must not run concurrently with an append.
     */
    public void replayHistory(Visitor visitor) throws IOException {
        synchronized (reclaiming) {
            HistoryReplay replay = new HistoryReplay(handle.directory(), visitor);
            history.replay(replay);
            walk(reclaimedTo, last + 1, replay::record);
        }
    }

    /** Receives a record in its stored encoding. */
    @FunctionalInterface
    private interface Raw {
        void visit(long sequence, byte[] value) throws IOException;
    }

    private void walk(long from, long end, Raw visitor) throws IOException {
        LevelDb db = handle.retain();
        try (LevelCursor cursor = db.cursor(JournalFormat.key(from))) {
            while (cursor.next() && JournalFormat.isRecordKey(cursor.key())) {
                long sequence = JournalFormat.sequence(cursor.key());
                if (sequence >= end) {
                    return;
                }
                visitor.visit(sequence, cursor.value());
            }
        } finally {
            handle.release();
        }
    }

    /** Bytes of the live records. */
    public long keptBytes() {
        return kept.bytes();
    }

    /** Bytes of all files of the journal, dropped records that wait for {@link #reclaim} included. */
    public long fileBytes() throws IOException {
        return handle.read(LevelDb::fileBytes);
    }

    /**
     * Deletes dropped records, after copying them to the history if one is kept. Slow: call it periodically on a
     * background thread.
     */
    public void reclaim() throws IOException {
        synchronized (reclaiming) {
            boolean isBusy = freshBytes.getAndSet(0) >= BUSY_BYTES;
            long end = first;
            boolean any = reclaimedTo < end;
            if (any && !mayRemoveBefore(end)) {
                return;
            }
            while (reclaimedTo < end) {
                requireOpen();
                space.checkRewrite();
                long from = reclaimedTo;
                long to = Math.min(end, from + DELETES_PER_BATCH);
                // Synced like every write, so that only the last write of a LevelDB log can be torn.
                handle.write(writer, true, batch -> {
                    for (long sequence = from; sequence < to; sequence++) {
                        batch.delete(JournalFormat.key(sequence));
                    }
                });
                reclaimedTo = to;
            }
            long dropped = droppedBytes.get();
            boolean isDue = dropped - compactedAtBytes >= (space.low() ? TableStore.SCARCE_BYTES : COMPACT_AFTER_BYTES);
            if (isDue && !(isBusy && mayKeepGarbage())) {
                compact(end);
                compactedAtBytes = dropped;
            }
        }
    }

    /**
     * Under load LevelDB compacts by itself and drops deleted records as it goes. A rewrite on top of that would copy
     * the live ones over and over, on the one thread that the store needs too.
     */
    private boolean mayKeepGarbage() throws IOException {
        long garbage = handle.read(LevelDb::tableBytes) - kept.bytes();
        return !space.low() && garbage < Math.min(BUSY_GARBAGE_BYTES, space.checkRewrite());
    }

    /** Updates or deletes the history. Returns whether the records before {@code end} may now be deleted. */
    private boolean mayRemoveBefore(long end) throws IOException {
        long dropped = droppedBytes.get();
        if (history.isKept()) {
            if (dropped - movedAtBytes < history.fileBytes()) {
                return false;
            }
            keep(reclaimedTo, end);
            movedAtBytes = dropped;
        } else if (history.exists()) {
            // Keep the history until the next compaction, in case --keep-log was omitted by mistake.
            if (dropped == 0) {
                return false;
            }
            LOG.info("deleting the log history because --keep-log is not set");
            history.delete();
        }
        return true;
    }

    private void keep(long from, long end) throws IOException {
        try (JournalHistory.Writer file = history.write(from)) {
            // Bytes covered by the last space check, to avoid one check per record.
            long[] allowedBytes = {0};
            HistoryReplay intact = new HistoryReplay(handle.directory(), record -> {});
            walk(from, end, (sequence, value) -> {
                if (allowedBytes[0] < value.length) {
                    allowedBytes[0] = Math.max(COMPACT_AFTER_BYTES, value.length);
                    space.check(allowedBytes[0]);
                }
                allowedBytes[0] -= value.length;
                intact.record(sequence, value);
                file.add(sequence, value);
            });
            file.publish();
        }
    }

    private void compact(long end) throws IOException {
        LevelDb db = handle.retain();
        try {
            db.compact(JournalFormat.key(0), JournalFormat.key(end), space::checkRewrite);
        } finally {
            handle.release();
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("journal " + handle.directory() + " is closed");
        }
    }

    /** Syncs the mark file and releases the database. The records are already durable. */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            writeMark(true);
        } finally {
            markFile.close();
            handle.leave();
        }
    }
}
