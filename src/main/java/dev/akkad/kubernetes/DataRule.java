package dev.akkad.kubernetes;

import dev.akkad.backup.Points;
import dev.akkad.lineage.Position;
import dev.akkad.lineage.Relation;
import java.util.Optional;

/**
 * The one rule for what may start. It compares data with what the cluster last served and with the backup, by
 * {@link Position#relationTo}. The init containers, the controller and {@code recover} all ask it. Pure.
 */
record DataRule(ClusterState state, BackupView backup) {
    enum Standing {
        /** Nothing newer or foreign is known. */
        CURRENT,
        /** Of the cluster's history, but later revisions are known. A leader can supply them. */
        BEHIND,
        /** The cluster has all that they have, or an operator has decided against them. */
        OBSOLETE,
        /** They may hold what the cluster lacks, and do not continue it. */
        FOREIGN
    }

    /** @param reason follows the pod's name; empty for current data */
    record Verdict(Standing standing, String reason) {
        static final Verdict CURRENT = new Verdict(Standing.CURRENT, "");
    }

    Verdict judge(Holding data) {
        if (state.isDismissed(data)) {
            return new Verdict(Standing.OBSOLETE, "has data that an operator has decided against");
        }
        if (data.history() == 0 || state.history() == 0) {
            if (data.epoch() < state.epoch()) {
                return new Verdict(Standing.FOREIGN, "has data from before the cluster last began");
            }
            return againstBackup(data);
        }
        Verdict verdict = compare(data, state.served(), "the cluster last served");
        return verdict.standing() == Standing.CURRENT ? againstBackup(data) : verdict;
    }

    private Verdict againstBackup(Holding data) {
        boolean isStateNew = state.history() == 0 && data.epoch() > state.epoch();
        if ((state.isCopy() || isStateNew) && !backup.problem().isEmpty()) {
            return new Verdict(
                    Standing.BEHIND, "may have old data: the state is restored or new, and the backup cannot be read");
        }
        boolean isRecorded = data.history() == state.history() && !state.isCopy();
        return backup.newest()
                .filter(end -> counts(end) && end.time().getEpochSecond() > data.epoch())
                // Then the target is another cluster's, which must not keep this one down.
                .filter(end -> !isRecorded || data.relationTo(end.position()) != Relation.UNRELATED)
                .map(end -> compare(data, end.position(), "the backup has"))
                .orElse(Verdict.CURRENT);
    }

    private static Verdict compare(Holding data, Position other, String whose) {
        boolean isOneHistory = data.history() == other.lineage().id();
        Standing standing = switch (data.relationTo(other)) {
            case SAME, DESCENDED, UNKNOWN -> Standing.CURRENT;
            case BEHIND -> isOneHistory || data.history() == 0 ? Standing.BEHIND : Standing.OBSOLETE;
            case DIVERGED, UNRELATED -> Standing.FOREIGN;
        };
        return standing == Standing.CURRENT
                ? Verdict.CURRENT
                : new Verdict(
                        standing,
                        "has revision %d of history %x, but %s revision %d%s"
                                .formatted(
                                        data.position().revision(),
                                        data.history(),
                                        whose,
                                        other.revision(),
                                        isOneHistory
                                                ? ""
                                                : " of history %x"
                                                        .formatted(
                                                                other.lineage().id())));
    }

    /** What the backup held when the cluster last began was weighed then. */
    private boolean counts(Points.End end) {
        return end.time().getEpochSecond() > state.begun();
    }

    /** Whether the cluster must not begin anew without these data, unless an operator says so. */
    boolean forbidsAutomaticOrder(Holding data) {
        return data.isInPlace()
                || !state.isDismissed(data)
                        && backup.newest()
                                .filter(end -> data.isRead() && isContained(data.relationTo(end.position())))
                                .isEmpty();
    }

    /** A generation that has something which the chosen one lacks. */
    Optional<Points.End> rivalOf(Position chosen) {
        return backup.ends().stream()
                .filter(end -> counts(end) && !isContained(end.position().relationTo(chosen)))
                .findFirst();
    }

    /** A generation that has all that these data have, and more. */
    Optional<Points.End> newerThan(Holding data) {
        return backup.ends().stream()
                .filter(end -> data.isRead() && data.relationTo(end.position()) == Relation.BEHIND)
                .reduce((older, newer) -> newer);
    }

    private static boolean isContained(Relation relation) {
        return relation == Relation.SAME || relation == Relation.BEHIND;
    }
}
