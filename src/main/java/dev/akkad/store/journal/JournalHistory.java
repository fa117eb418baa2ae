package dev.akkad.store.journal;

import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * The segments that log compactions dropped from the journal, kept with {@code --keep-log} for {@code akkadutl log
 * dump}. The member never reads them.
 *
 * @param isKept whether dropped segments are to be kept from now on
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
            for (Segment segment : JournalFiles.segments(directory)) {
                segment.delete();
            }
            Directories.delete(directory);
        }
    }

    /** Moves a dropped segment into the history if there is one, and deletes it otherwise. */
    void take(Segment segment, SpaceGuard space) throws IOException {
        begin();
        if (Files.isDirectory(directory) && Files.exists(segment.directory())) {
            Path target = JournalFiles.segment(directory, segment.number());
            // A crash may have left the segment in both places.
            new Segment(segment.number(), target).delete();
            try {
                Directories.rename(segment.directory(), target);
            } catch (AtomicMoveNotSupportedException e) { // --wal-dir is on another volume
                space.check(Directories.bytes(segment.directory()));
                JournalFiles.copy(segment.directory(), JournalFiles.temporary(target));
                Directories.rename(JournalFiles.temporary(target), target);
            }
        }
        segment.delete();
    }
}
