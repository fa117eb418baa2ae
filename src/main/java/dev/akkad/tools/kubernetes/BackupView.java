package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.tools.backup.Points;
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

    boolean isReadable() {
        return problem.isEmpty();
    }

    /** Whether the newest generation has all that these data have. */
    boolean contains(DataDirectory data) {
        return data.isRead()
                && newest().filter(end -> isContained(data.relationTo(end.position())))
                        .isPresent();
    }

    /** A generation that has all that these data have, and more. */
    Optional<Points.End> newerThan(DataDirectory data) {
        return ends.stream()
                .filter(end -> data.isRead() && data.relationTo(end.position()) == Relation.BEHIND)
                .reduce((older, newer) -> newer);
    }

    /** A generation since the last bootstrap that has something which the chosen one lacks. */
    Optional<Points.End> rivalOf(Position chosen, ClusterState state) {
        return ends.stream()
                .filter(end -> end.time().getEpochSecond() > state.bootstrappedAt())
                .filter(end -> !isContained(end.position().relationTo(chosen)))
                .findFirst();
    }

    private static boolean isContained(Relation relation) {
        return relation == Relation.SAME || relation == Relation.BEHIND;
    }

    static String describe(Points.End end) {
        return "revision %d of history %x, %s"
                .formatted(
                        end.position().revision(),
                        end.position().lineage().id(),
                        end.time().truncatedTo(ChronoUnit.SECONDS));
    }
}
