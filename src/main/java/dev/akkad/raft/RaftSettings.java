package dev.akkad.raft;

import static dev.akkad.base.Checks.require;

/**
 * Raft parameters of one member.
 *
 * @param id this member, not 0
 * @param electionTicks silence after which a follower campaigns; each wait is drawn from [electionTicks, 2 ×
 *     electionTicks). Lower finds a dead leader sooner; too low and a pause of the leader costs an election
 * @param heartbeatTicks ticks between two heartbeats of a leader, below electionTicks
 * @param appendBytesMax size of one append's entries; a single larger entry is sent alone
 * @param inflightAppendsMax appends a leader may have unanswered at one follower
 * @param inflightBytesMax total size of their entries at which sending pauses
 * @param preVote hold a pre-vote first, so that a partitioned member cannot disrupt the cluster (thesis 9.6)
 */
public record RaftSettings(
        long id,
        int electionTicks,
        int heartbeatTicks,
        int appendBytesMax,
        int inflightAppendsMax,
        long inflightBytesMax,
        boolean preVote) {
    /** A disk that takes more than this many election timeouts counts as hung, not slow. */
    private static final int SLOW_ELECTIONS = 8;

    private static final int SLEEP_HEARTBEATS_MAX = 5;

    public RaftSettings {
        require(id != 0, "id: %d (expected: not 0)", id);
        require(heartbeatTicks > 0, "heartbeatTicks: %d (expected: > 0)", heartbeatTicks);
        require(electionTicks > heartbeatTicks, "electionTicks: %d (expected: > heartbeatTicks)", electionTicks);
        require(appendBytesMax > 0, "appendBytesMax: %d (expected: > 0)", appendBytesMax);
        require(inflightAppendsMax > 0, "inflightAppendsMax: %d (expected: > 0)", inflightAppendsMax);
        require(inflightBytesMax > 0, "inflightBytesMax: %d (expected: > 0)", inflightBytesMax);
    }

    /** Cap on the extra wait granted because a disk was slow. Without it, an outage would last twice as long. */
    int slowTicksMax() {
        return SLOW_ELECTIONS * electionTicks;
    }

    /** Cap on the ticks that arrive together. After a pause they must leave the leader time to be heard. */
    int sleepTicksMax() {
        return Math.max(heartbeatTicks, Math.min(electionTicks / 2, SLEEP_HEARTBEATS_MAX * heartbeatTicks));
    }
}
