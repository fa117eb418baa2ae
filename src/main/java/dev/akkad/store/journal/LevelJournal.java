package dev.akkad.store.journal;

import static dev.akkad.base.Checks.require;

import dev.akkad.store.journal.JournalVerification.Link;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The Raft journal in {@link Segments} of LevelDB. This class keeps the checksum chain and the two marks.
 *
 * <p>Dropping a prefix moves the mark record, in the same synced batch as the append. The segments below it are then
 * removed in the background.
 */
public final class LevelJournal implements JournalLog {
    private final Path directory;
    private final Segments segments;
    private final JournalMark markFile;
    private final SpaceGuard space;
    /** The live records without their payloads, so that dropping a prefix needs no read. */
    private final Deque<Link> kept;

    private volatile JournalFormat.Mark mark;
    private long segment;
    private boolean hasFailed;
    private boolean isClosed;

    /** Opens a journal that has not been touched since it was verified. It needs no free space. */
    public LevelJournal(JournalVerification verified, LevelSettings settings, SpaceGuard space, JournalHistory history)
            throws IOException {
        if (JournalFiles.isFormat1(verified.directory())) {
            throw new IOException("journal " + verified.directory() + " is of format 1 (expected: migrated)");
        }
        this.directory = verified.directory();
        this.space = space;
        this.kept = verified.chain();
        this.mark = verified.mark();
        this.markFile = JournalMark.open(verified.markPath());
        try {
            this.segment = Segments.sync(verified);
            writeMark(true);
            this.segments = new Segments(verified, settings, space, history);
        } catch (IOException | RuntimeException e) {
            markFile.close();
            throw e;
        }
    }

    @Override
    public synchronized void append(List<Record> records, long compactedTo) throws IOException {
        if (records.isEmpty()) {
            return;
        }
        requireOpen();
        if (hasFailed) {
            throw new IOException("journal " + directory + " must be opened again: a write has failed");
        }
        List<ChainedRecord> chained = new ArrayList<>(records.size());
        long last = mark.last();
        int checksum = mark.checksum();
        long bytes = 0;
        for (Record record : records) {
            last++;
            require(record.sequence() == last, "sequence: %d (expected: %d)", record.sequence(), last);
            ChainedRecord next = ChainedRecord.of(record, checksum);
            chained.add(next);
            checksum = next.checksum();
            bytes += next.bytes();
        }
        space.checkAwaited(bytes);
        Link first = firstKept(compactedTo, chained.get(0));
        hasFailed = true; // whatever is thrown, an Error too
        try {
            write(chained, new JournalFormat.Mark(first.sequence(), first.before(), last, checksum));
            hasFailed = false;
            space.succeeded(SpaceGuard.Writer.JOURNAL);
        } catch (NoSpaceException e) {
            hasFailed = false;
            throw space.failed(SpaceGuard.Writer.JOURNAL, e);
        }
    }

    /** The first record that stays: at the latest, the first one that is being appended. */
    private Link firstKept(long compactedTo, ChainedRecord appended) {
        for (Link link : kept) {
            if (compactedTo <= 0 || link.raftIndex() > compactedTo) {
                return link;
            }
        }
        return Link.of(appended);
    }

    private void write(List<ChainedRecord> records, JournalFormat.Mark next) throws IOException {
        boolean drops = next.first() > mark.first();
        if (drops && space.low()) {
            segments.endUnlessSmall(); // or this record would keep it
        }
        if (!segments.isOpen()) {
            segment = segments.begin(mark.last() + 1);
            writeMark(true);
        }
        segments.write(records, next);
        boolean isFirstEver = mark.last() == 0;
        records.forEach(record -> kept.add(Link.of(record)));
        while (kept.element().sequence() < next.first()) {
            kept.remove();
        }
        mark = next;
        // Sync the first mark: from then on, an empty journal is known to have lost its records.
        writeMark(isFirstEver || drops);
        if (drops) {
            segments.dropBefore(next.first());
        }
    }

    private void writeMark(boolean forced) throws IOException {
        markFile.write(new JournalMark.Content(mark.first(), mark.last(), mark.checksum(), segment));
        if (forced) {
            markFile.force();
        }
    }

    @Override
    public long firstSequence() {
        return mark.first();
    }

    @Override
    public long lastSequence() {
        return mark.last();
    }

    @Override
    public synchronized void replay(long from, long to, Visitor visitor) throws IOException {
        requireOpen();
        segments.replay(Math.max(from, mark.first()), Math.min(to, mark.last()), visitor);
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("journal " + directory + " is closed");
        }
    }

    /** Syncs the mark file, and waits until dropped segments are removed. The records are already durable. */
    @Override
    public synchronized void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try (markFile) {
            segments.close();
            writeMark(true);
        }
    }
}
