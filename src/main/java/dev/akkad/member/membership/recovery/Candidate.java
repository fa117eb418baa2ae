package dev.akkad.member.membership.recovery;

import java.util.Set;

/**
 * Data that are to replace a cluster.
 *
 * @param snapshot the hash of the one from which its fellow members were restored too; 0 if it goes on alone
 * @param occasion changes once these data have replaced the cluster, and with it every confirmation
 * @param settled the keys of the objections that need no further look
 */
public record Candidate(long clusterId, long memberId, long snapshot, Kin kin, long occasion, Set<Long> settled) {
    /** For data that are not restored yet. */
    public static Candidate of(Kin kin, long occasion, Set<Long> settled) {
        return new Candidate(0, 0, 0, kin, occasion, settled);
    }

    /** A candidate does not serve, so one that does is the member whose disk it has copied. */
    boolean isSelf(Sighting other) {
        return other.clusterId() == clusterId
                && other.memberId() == memberId
                && other.activity() != Sighting.Activity.SERVING;
    }

    boolean hasFellows() {
        return snapshot != 0;
    }

    boolean isFellow(Sighting other) {
        return hasFellows()
                && other.clusterId() == clusterId
                && other.history().snapshot() == snapshot
                && !isSelf(other);
    }

    boolean isRestoredOtherwise(Sighting other) {
        return hasFellows() && other.clusterId() == clusterId && other.history().isFromSnapshot();
    }

    /** Whether the backup's heartbeat still matters, which takes long to see. */
    public boolean needsBackup() {
        return !settled.contains(Objection.BACKUP.key());
    }
}
