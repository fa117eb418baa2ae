package dev.akkad.member.health.verdict;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.LastBackup;
import java.time.Duration;
import java.util.Optional;

/** Whether a cluster has the backup that its settings name, or that has reported before. */
public sealed interface BackupState {
    record NotExpected() implements BackupState {}

    /** None has reported, but the cluster was only just founded or recovered. */
    record Awaited() implements BackupState {}

    /** None has reported since the cluster was founded or recovered. */
    record Missing() implements BackupState {}

    record Current(LastBackup report) implements BackupState {}

    record Stale(LastBackup report) implements BackupState {}

    /** @param firstWithin how soon the first report is due; empty if the member has no {@code --backup-file} */
    static BackupState of(LastBackup last, Optional<Duration> firstWithin, Lineage lineage, long wallMillis) {
        if (last.isExpected()) {
            return last.isStale(wallMillis) ? new Stale(last) : new Current(last);
        }
        if (firstWithin.isEmpty() || last.isForgotten()) {
            return new NotExpected();
        }
        boolean isBeingFounded = !lineage.hasId();
        // A founding far in the future comes from a wrong clock, and would hide a missing backup until then.
        boolean isYoung =
                Math.abs(wallMillis - lineage.timeMillis()) < firstWithin.get().toMillis();
        return isBeingFounded || isYoung ? new Awaited() : new Missing();
    }
}
