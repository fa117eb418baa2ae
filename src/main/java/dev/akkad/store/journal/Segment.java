package dev.akkad.store.journal;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelCursor;
import dev.akkad.store.level.LevelFiles;
import dev.akkad.store.level.LogBatches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One LevelDB of the journal, read without a driver: opening one would load the log into memory and rewrite it as a
 * table. A segment that akkad wrote has one log and no table, so its manifest is not needed.
 *
 * @param number 0 for the database of format 1
 */
record Segment(long number, Path directory) {
    /** Receives a record whose checksum is right. */
    @FunctionalInterface
    interface Visitor {
        /** Returns whether to go on. */
        boolean visit(ChainedRecord record) throws IOException;
    }

    /** The records {@code first} to {@code last} of a segment; any later ones belong to a write that failed. */
    record Span(Segment segment, long first, long last, long bytes) {}

    /**
     * Visits the records from {@code from} on, in order.
     *
     * @return the last mark record read; null if there is none
     */
    JournalFormat.@Nullable Mark scan(long from, Visitor visitor) throws IOException {
        List<Path> logs = logs();
        Scan scan = new Scan(from, visitor);
        try {
            if (number > 0
                    && logs.size() <= 1
                    && Directories.named(directory, ".*\\.(sst|ldb)").isEmpty()) {
                for (Path log : logs) {
                    scan.log(log);
                }
            } else {
                scan.database();
            }
        } catch (JournalDamagedException e) {
            throw e;
        } catch (DamagedException e) { // of LevelDB's files, so it lacks the advice
            throw new JournalDamagedException(e.getMessage() + JournalDamagedException.ADVICE, e);
        }
        return scan.mark;
    }

    /** The sequence of the first record; 0 if there is none. */
    long firstSequence() throws IOException {
        long[] first = {0};
        scan(1, record -> {
            first[0] = record.sequence();
            return false;
        });
        return first[0];
    }

    List<Path> logs() throws IOException {
        return Directories.named(directory, ".*\\.log");
    }

    /** Renames first, so that a crash leaves no segment with some of its files. */
    void delete() throws IOException {
        Path doomed = JournalFiles.temporary(directory);
        Directories.delete(doomed);
        if (Files.exists(directory)) {
            try {
                Files.move(own(directory), doomed, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                // A directory of a container image's layer cannot be renamed. Without its log, a segment is unused.
                for (Path log : logs()) {
                    Files.delete(own(log));
                }
                deleteInPlace();
            }
            Directories.delete(doomed);
        }
    }

    private void deleteInPlace() throws IOException {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            // Some overlays cannot remove such a directory either. An empty one does no harm.
            if (!Directories.list(directory).isEmpty()) {
                throw e;
            }
        }
    }

    /** One pass over the files. */
    private final class Scan {
        private final long from;
        private final Visitor visitor;
        private JournalFormat.@Nullable Mark mark;
        private long last;

        Scan(long from, Visitor visitor) {
            this.from = from;
            this.visitor = visitor;
        }

        void log(Path log) throws IOException {
            try (LogBatches batches = new LogBatches(log)) {
                for (var batch = batches.next(); batch != null; batch = batches.next()) {
                    for (LogBatches.Operation put : batch) {
                        if (put.value() != null && !accept(put.key(), put.value())) {
                            return;
                        }
                    }
                }
                long latest = last == 0 ? Long.MAX_VALUE : last + Files.size(log);
                batches.verifyEnd(
                        key -> JournalFormat.sequence(key) > last + 1 && JournalFormat.sequence(key) < latest);
            }
        }

        void database() throws IOException {
            try (LevelCursor cursor = LevelFiles.verify(directory).cursor()) {
                while (cursor.next() && accept(cursor.key(), cursor.value())) {
                    // The mark record comes first.
                }
            }
        }

        private boolean accept(byte[] key, byte[] value) throws IOException {
            long sequence = JournalFormat.sequence(key);
            if (sequence == 0) {
                mark = JournalFormat.decodeMark(value);
                if (mark == null) {
                    throw JournalDamagedException.in(directory, "its mark record is damaged");
                }
                return true;
            }
            last = sequence;
            if (sequence < from) {
                return true;
            }
            ChainedRecord record = JournalFormat.decode(key, value);
            if (record == null) {
                throw JournalDamagedException.in(directory, "record " + sequence + " is damaged");
            }
            return visitor.visit(record);
        }
    }
}
