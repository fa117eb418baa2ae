package dev.akkad.kubernetes;

import dev.akkad.backup.Points;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * What a look at the backup has found.
 *
 * @param ends of its generations, oldest first
 * @param problem why it could not be read; may be empty
 */
record BackupView(List<Points.End> ends, String problem) {
    static final BackupView NONE = new BackupView(List.of(), "");

    Optional<Points.End> newest() {
        return ends.stream().reduce((older, newer) -> newer);
    }

    static String describe(Points.End end) {
        return "revision %d of history %x, %s"
                .formatted(
                        end.position().revision(),
                        end.position().lineage().id(),
                        end.time().truncatedTo(ChronoUnit.SECONDS));
    }
}
