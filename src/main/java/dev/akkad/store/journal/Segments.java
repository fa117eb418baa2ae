package dev.akkad.store.journal;

import dev.akkad.base.heap.HeapPlan;
import dev.akkad.store.journal.Segment.Span;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The row of LevelDBs that holds the journal's records. Only the newest is open, and it ends long before its write
 * buffer is full. So the driver never flushes or merges, a byte is written once, and space returns by deleting whole
 * segments. Not thread-safe.
 */
public final class Segments {
    /**
     * After this many writes a segment ends at an eighth of its size: they outweigh the syncs that a new one costs,
     * and a quiet member keeps a small memtable.
     */
    private static final int MANY_WRITES = 64;

    private static final int EARLY_END_SHARE = 8;
    /** A start copies a last segment below this fraction of the size into the next, so that restarts add none. */
    private static final int CARRIED_SHARE = 128;

    private final Path directory;
    private final SpaceGuard space;
    private final long bytesMax;
    /** Oldest first; the last one is open if {@link #open} is set. */
    private final Deque<Span> spans;

    private final List<ChainedRecord> carried = new ArrayList<>();
    private final SegmentKeeper keeper;
    private SegmentKeeper.@Nullable Open open;
    private int writes;

    /** Call {@link #sync} first, and then sync a mark file that names the segment that it returns. */
    public Segments(JournalVerification verified, LevelSettings settings, SpaceGuard space, JournalHistory history)
            throws IOException {
        this.directory = verified.directory();
        this.space = space;
        this.spans = new ArrayDeque<>(verified.live);
        this.bytesMax = settings.driver().usesNative(directory)
                ? settings.segmentBytes()
                : Math.min(settings.segmentBytes(), HeapPlan.ofThisProcess().memtableBytes());
        settings.driver().factory(directory); // a driver that does not load fails the start, not the first append
        Span newest = spans.peekLast();
        if (newest != null && newest.bytes() < bytesMax / CARRIED_SHARE) {
            newest.segment().scan(newest.first(), carried::add);
        }
        Directories.createPrivate(directory);
        JournalFiles.deleteTemporary(directory);
        history.begin();
        long number = newest == null ? 0 : newest.segment().number();
        for (Segment unused : verified.unused) {
            unused.delete();
            number = Math.max(number, unused.number());
        }
        this.keeper = new SegmentKeeper(directory, number + 1, settings, space, history);
        keeper.drop(List.copyOf(verified.dropped));
    }

    /**
     * Syncs the newest records: a process that was killed may have written its last batch without syncing it.
     *
     * @return the segment that holds them; 0 if there are none
     */
    public static long sync(JournalVerification verified) throws IOException {
        Span newest = verified.live.peekLast();
        if (newest == null) {
            return 0;
        }
        for (Path log : newest.segment().logs()) {
            Directories.sync(log);
        }
        return newest.segment().number();
    }

    /** Whether a segment is open; if not, {@link #begin} must precede the next write. */
    public boolean isOpen() {
        return open != null;
    }

    /** Opens a segment for the records from {@code first} on, and returns its number. */
    public long begin(long first) throws IOException {
        try {
            open = keeper.takeSpare();
        } catch (IOException e) {
            throw NoSpaceException.ifFull(e);
        }
        writes = 0;
        spans.add(new Span(open.segment(), first, first - 1, 0));
        return open.segment().number();
    }

    /**
     * Writes one synced batch. After a failure it goes on in a new segment, which replaces whatever this write left.
     */
    public void write(List<ChainedRecord> records, JournalFormat.Mark mark) throws IOException {
        SegmentKeeper.Open current = Objects.requireNonNull(open);
        List<ChainedRecord> all = new ArrayList<>(carried);
        all.addAll(records);
        long batchBytes = 0;
        for (ChainedRecord record : all) {
            batchBytes += record.bytes();
        }
        Span span = spans.removeLast();
        try {
            deleteFrom(span.first()); // those whose only write failed
            current.db().write(batchBytes, batch -> {
                all.forEach(record -> batch.put(
                        JournalFormat.key(record), record.record().payload().unsafeArray()));
                batch.put(JournalFormat.markKey(), JournalFormat.encode(mark));
            });
        } catch (IOException e) {
            spans.add(span);
            end(current);
            throw NoSpaceException.ifFull(e);
        }
        long first = Math.min(span.first(), all.get(0).sequence());
        long bytes = span.bytes() + batchBytes;
        carried.clear();
        deleteFrom(first); // the one that was carried over
        spans.add(new Span(span.segment(), first, mark.last(), bytes));
        writes++;
        // End now, not before the next write: the memtable may hold a record of hundreds of MiB.
        if (bytes >= 2 * bytesMax || isDue(bytes) && keeper.hasSpare()) {
            end(current);
        }
    }

    /** Ends the open segment, if that frees more than the next one takes. */
    public void endUnlessSmall() {
        if (open != null && spans.getLast().bytes() >= bytesMax / CARRIED_SHARE && keeper.hasSpare()) {
            end(open);
        }
    }

    private boolean isDue(long bytes) {
        return bytes >= (writes >= MANY_WRITES || space.low() ? bytesMax / EARLY_END_SHARE : bytesMax);
    }

    private void end(SegmentKeeper.Open current) {
        keeper.close(current);
        open = null;
    }

    private void deleteFrom(long first) {
        while (!spans.isEmpty() && spans.getLast().first() >= first) {
            keeper.delete(spans.removeLast().segment());
        }
    }

    /** Removes the segments that end before {@code first}, which a synced mark must have passed. */
    public void dropBefore(long first) {
        List<Segment> dropped = new ArrayList<>();
        while (spans.getFirst().last() < first) {
            dropped.add(spans.removeFirst().segment());
        }
        keeper.drop(dropped);
    }

    /** Visits the live records with {@code from} ≤ sequence ≤ {@code to}. */
    public void replay(long from, long to, JournalLog.Visitor visitor) throws IOException {
        long[] next = {from};
        for (Span span : spans) {
            long last = Math.min(to, span.last());
            if (next[0] <= last) {
                span.segment().scan(next[0], record -> {
                    if (record.sequence() != next[0]) {
                        return false;
                    }
                    visitor.visit(record.record());
                    return ++next[0] <= last;
                });
            }
        }
        if (next[0] <= to) {
            throw JournalDamagedException.in(directory, "record " + next[0] + " is missing");
        }
    }

    /** Returns once every segment is closed, and the dropped ones are removed. */
    public void close() {
        if (open != null) {
            end(open);
        }
        keeper.stop();
    }
}
