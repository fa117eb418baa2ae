package dev.akkad.store.journal;

import dev.akkad.store.level.Directories;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads a journal's history and then the journal, skipping duplicates and refusing gaps.
 *
 * <p>Format 1 kept the history in files, each named after its first record: {magic 4}, then each record as {length 4,
 * sequence 8, value as in the journal}, numbers big-endian. A file may begin within the one before.
 */
public final class HistoryReplay {
    private static final int MAGIC = 0x414b4a48;
    /** The first release wrote the digits of the locale. */
    private static final String FILE = "\\p{Nd}{19}";

    private static final int LENGTH_MAX = 1 << 30;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path directory;
    private final JournalLog.Visitor visitor;
    private long next;
    private int checksum;

    private HistoryReplay(Path directory, JournalLog.Visitor visitor) {
        this.directory = directory;
        this.visitor = visitor;
    }

    /** Visits every record on disk in order. Writes nothing. */
    public static void all(JournalVerification journal, Path history, JournalLog.Visitor visitor) throws IOException {
        new HistoryReplay(journal.directory(), visitor).run(journal, history);
    }

    /**
     * Visits the journal's records without its history. If it is damaged, this visits those before the damage, and
     * then throws.
     */
    public static void intact(Path directory, Path markPath, JournalLog.Visitor visitor) throws IOException {
        HistoryReplay replay = new HistoryReplay(directory, visitor);
        JournalVerification journal;
        try {
            journal = JournalVerification.of(directory, markPath);
        } catch (JournalDamagedException damage) {
            replay.scan(JournalFiles.segments(directory));
            throw damage;
        }
        replay.scan(journal.live.stream().map(Segment.Span::segment).toList());
    }

    private void run(JournalVerification journal, Path history) throws IOException {
        // After a crash a segment may be in both places.
        SortedMap<Long, Segment> byNumber = new TreeMap<>();
        if (Files.isDirectory(history)) {
            for (Path file : files(history)) {
                read(file);
            }
            if (!JournalFiles.isFormat1(directory)) { // else they are left of a newer state
                JournalFiles.segments(history).forEach(moved -> byNumber.put(moved.number(), moved));
            }
            journal.dropped.forEach(dropped -> byNumber.put(dropped.number(), dropped));
        }
        journal.live.forEach(span -> byNumber.put(span.segment().number(), span.segment()));
        scan(List.copyOf(byNumber.values()));
    }

    private void scan(List<Segment> segments) throws IOException {
        for (int i = 0; i < segments.size(); i++) {
            long end = end(segments.subList(i + 1, segments.size()));
            segments.get(i).scan(next, record -> record.sequence() < end && accept(record));
        }
    }

    /** A write that failed may have left a record that a later segment replaces. */
    private static long end(List<Segment> later) throws IOException {
        for (Segment segment : later) {
            long first = segment.firstSequence();
            if (first > 0) {
                return first;
            }
        }
        return Long.MAX_VALUE;
    }

    /** The files of format 1, oldest first. */
    private static List<Path> files(Path history) throws IOException {
        return Directories.named(history, FILE).stream()
                .sorted(Comparator.comparing(
                        file -> new BigInteger(file.getFileName().toString())))
                .toList();
    }

    private void read(Path file) throws IOException {
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            boolean isOurs = in.readInt() == MAGIC;
            while (isOurs) {
                int high = in.read();
                if (high < 0) {
                    return;
                }
                int length = (high << 24) | (in.readUnsignedByte() << 16) | in.readUnsignedShort();
                ChainedRecord record = length < 0 || length > LENGTH_MAX
                        ? null
                        : JournalFormat.decodeFormat1(in.readLong(), in.readNBytes(length));
                isOurs = record != null && accept(record);
            }
        } catch (EOFException e) {
            // A truncated file is damaged too; thrown below.
        }
        throw new JournalDamagedException("history of the journal: " + file + " is damaged");
    }

    private boolean accept(ChainedRecord record) throws JournalDamagedException {
        if (record.sequence() < next) {
            return true;
        }
        if (next > 0 && (record.sequence() > next || record.before() != checksum)) {
            throw new JournalDamagedException("journal " + directory + ": record " + next
                    + (record.sequence() > next ? " is missing" : " is damaged"));
        }
        checksum = record.checksum();
        next = record.sequence() + 1;
        visitor.visit(record.record());
        return true;
    }
}
