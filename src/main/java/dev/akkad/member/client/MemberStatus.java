package dev.akkad.member.client;

import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's own view of itself at some recent moment.
 *
 * @param leaderId 0 = none known
 * @param raft the log's positions
 * @param revision current store revision, @param compactRevision −1 = never compacted
 * @param alarms active alarms of all members
 */
public record MemberStatus(
        long clusterId,
        long memberId,
        long leaderId,
        boolean learner,
        Raft raft,
        Store store,
        Version version,
        List<Response.AlarmMember> alarms,
        StandbyState.Mode mode,
        Replica replica) {
    public BriefStatus brief() {
        return new BriefStatus(clusterId, memberId, raft.appliedTerm(), leaderId, learner && replica == Replica.NO);
    }

    /** Whether the member is a replica, and if so whether it has space. */
    public enum Replica {
        NO,
        HAS_SPACE,
        AT_QUOTA,
        DISK_FULL
    }

    /**
     * @param term Raft's current term
     * @param appliedTerm the term of the last applied entry, which is the one that clients get
     * @param leaderChanges leaders seen since start, @param pending proposals not answered yet
     * @param failed proposals that timed out or were refused by Raft
     * @param stalled whether the leader has had entries to commit for a request timeout, and has committed none
     */
    public record Raft(
            long term,
            long appliedTerm,
            long committed,
            long applied,
            long leaderChanges,
            long pending,
            long failed,
            boolean stalled) {}

    /**
     * @param cluster such as {@code 3.7.0}, empty when not agreed yet,
     * @param downgrade null = never requested
     */
    public record Version(String cluster, @Nullable Downgrade downgrade) {
        public static final Version UNKNOWN = new Version("", null);

        /** The cluster version without its patch number, such as {@code 3.7}; empty when not agreed yet. */
        public String majorMinor() {
            return cluster.substring(0, Math.max(0, cluster.lastIndexOf('.')));
        }
    }

    /** @param quotaBytes effective quota, 0 = none. Sizes in bytes; sizeBytes is never 0. */
    public record Store(
            long revision,
            long compactRevision,
            long sizeBytes,
            long sizeInUseBytes,
            long quotaBytes,
            long quotaUsedBytes) {}
}
