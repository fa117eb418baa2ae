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
 * <p>A start without the flag may be a mistake, and a history must have no gap. So it goes on until the operator
 * removes its directory.
 *
 * @param isAskedFor whether to begin one if there is none
 */
public record JournalHistory(Path directory, boolean isAskedFor) {

    /** Whether dropped segments are kept. */
    boolean isKept() {
        return isAskedFor || Files.isDirectory(directory);
    }

    void begin() throws IOException {
        if (isAskedFor) {
            Directories.createPrivate(directory);
        } else if (isKept()) {
            LoggerFactory.getLogger(JournalHistory.class)
                    .warn(
                            "--keep-log is not set, but {} has kept entries, so the log is still kept;"
                                    + " to stop that, move the folder away",
                            directory);
        }
    }

    /** Moves a dropped segment into the history if there is one, and deletes it otherwise. */
    void take(Segment segment, SpaceGuard space) throws IOException {
        if (isAskedFor) {
            Directories.createPrivate(directory);
        }
        if (isKept() && Files.exists(segment.directory())) {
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
