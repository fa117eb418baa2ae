package dev.akkad.store.journal;

import dev.akkad.base.Bytes;
import dev.akkad.store.Fixtures;
import dev.akkad.store.journal.JournalLog.Record;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Journals without a data directory: {@code journal}, {@code journal.mark} and {@code history} below a root. */
public final class Journals {
    /** A record of this size ends a small segment at once. */
    public static final int FILLING_BYTES = 128 * 1024;

    private Journals() {}

    public static JournalVerification verify(Path root) throws IOException {
        return JournalVerification.of(root.resolve("journal"), root.resolve("journal.mark"));
    }

    public static LevelJournal open(Path root, LevelDriver driver) throws IOException {
        return open(root, Fixtures.small(driver), Fixtures.endlessSpace(root));
    }

    public static LevelJournal open(Path root, LevelSettings settings, SpaceGuard space) throws IOException {
        return open(root, settings, space, Fixtures.noHistory(root));
    }

    public static LevelJournal open(Path root, LevelDriver driver, JournalHistory history) throws IOException {
        return open(root, Fixtures.small(driver), Fixtures.endlessSpace(root), history);
    }

    private static LevelJournal open(Path root, LevelSettings settings, SpaceGuard space, JournalHistory history)
            throws IOException {
        JournalVerification verified = verify(root);
        if (!Files.exists(verified.markPath())) {
            JournalMark.create(verified.markPath()); // as founding a data directory does
        }
        return new LevelJournal(verified, settings, space, history);
    }

    /** Appends records that each end a segment. A record's Raft index is its sequence. */
    public static void fillSegments(LevelJournal journal, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            long sequence = journal.lastSequence() + 1;
            journal.append(List.of(new Record(sequence, sequence, Bytes.wrap(new byte[FILLING_BYTES]))), 0);
        }
    }

    /** Appends a record that drops all before it. */
    public static void dropAll(LevelJournal journal) throws IOException {
        long sequence = journal.lastSequence() + 1;
        journal.append(List.of(new Record(sequence, 0, Bytes.utf8("base"))), sequence - 1);
    }

    /** Resets the mark file to what was synced before the newest segment, which follows record {@code last}. */
    static void forgetUnsyncedMarks(Path root, long last, int checksum) throws IOException {
        Path path = root.resolve("journal.mark");
        long segment = JournalMark.read(path).segment();
        try (JournalMark mark = JournalMark.open(path)) {
            mark.write(new JournalMark.Content(1, last, checksum, segment));
        }
    }
}
