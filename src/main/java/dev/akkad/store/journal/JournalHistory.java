package dev.akkad.store.journal;

import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * The generations that log compactions dropped from the journal, kept with {@code --keep-log} for {@code akkadutl log
 * dump}. The member never reads them.
 *
 * @param isKept whether dropped generations are to be kept from now on
 */
public record JournalHistory(Path directory, boolean isKept) {

    void begin() throws IOException {
        if (isKept) {
            Directories.createPrivate(directory);
        }
    }

    /** A history outlives a start without {@code --keep-log}, which may be a mistake, but not the next compaction. */
    void onCompaction() throws IOException {
        if (!isKept && Files.isDirectory(directory)) {
            LoggerFactory.getLogger(JournalHistory.class)
                    .info("deleting the log history because --keep-log is not set");
            // Oldest first, so that a crash leaves no gap between the rest and the journal.
            for (Path file : HistoryReplay.files(directory)) {
                Files.delete(file);
            }
            for (Generation generation : JournalFiles.generations(directory)) {
                generation.delete();
            }
            Directories.delete(directory);
        }
    }

    /** Moves a dropped generation into the history if there is one, and deletes it otherwise. */
    void take(Generation generation, SpaceGuard space) throws IOException {
        begin();
        if (Files.isDirectory(directory) && Files.exists(generation.directory())) {
            Path target = JournalFiles.generation(directory, generation.number());
            // A crash may have left the generation in both places.
            new Generation(generation.number(), target).delete();
            try {
                Directories.rename(generation.directory(), target);
            } catch (AtomicMoveNotSupportedException e) { // --wal-dir is on another volume
                space.check(Directories.bytes(generation.directory()));
                JournalFiles.copy(generation.directory(), JournalFiles.temporary(target));
                Directories.rename(JournalFiles.temporary(target), target);
            }
        }
        generation.delete();
    }
}
