package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.List;

/**
 * Everything that the caller must do as the result of one input, besides applying entries up to {@link Raft#released}.
 *
 * @param sequence number of this step among those with events; reported back in {@link Input.Persisted}. Without
 *     events: that of the last step with events
 * @param events to be written to the journal, in order
 * @param messages may be sent at once
 * @param messagesAfterWrite may be sent once all events up to {@code sequence} are durable
 * @param reads linearizable reads that may be answered once their index is applied
 * @param signals rare outcomes, such as dropped proposals, needed snapshots and lost elections
 */
public record Step(
        long sequence,
        List<RaftEvent> events,
        List<Message> messages,
        List<Message> messagesAfterWrite,
        List<ReadReady> reads,
        List<Signal> signals) {

    /**
     * The read with {@code context} is linearizable once {@code index} is applied.
     *
     * @param committed how much of that the leader had committed. The rest is only announced, and may never be
     *     committed. So the caller must ask again after a change of term, or when nothing is committed for long.
     */
    public record ReadReady(long context, long index, long committed) {
        public ReadReady(long context, long index) {
            this(context, index, index);
        }
    }

    /** A rare outcome that the caller must handle or log. */
    public sealed interface Signal {}

    /**
     * These commands were not accepted: there is no leader, or a leadership transfer is in progress. Nothing was
     * changed.
     */
    public record ProposalsDropped(List<Bytes> payloads) implements Signal {}

    /** This change was not accepted: no leader, or another change is still uncommitted. */
    public record ChangeDropped(ConfigChange change) implements Signal {}

    /** Follower {@code to} is behind the compacted log: send it a snapshot, then report {@link Input.SnapshotSent}. */
    public record SnapshotNeeded(long to) implements Signal {}

    /** Follower {@code to} needs the entries after {@code after}: read some, then report {@link Input.OverflowRead}. */
    public record OverflowNeeded(long to, long after) implements Signal {}

    /** A snapshot was accepted; once this step is durable the machine must switch to it. */
    public record SnapshotAccepted(long index, long term) implements Signal {}

    /**
     * This leader's disk has stalled the cluster for too long ({@link DiskLag}).
     *
     * @param to the target of the leadership transfer; 0 = there is none or the transfer failed, and the leader steps
     *     down
     */
    public record LeadershipYielded(long to) implements Signal {}

    /** This leader is loading its store, and transfers leadership to {@code to}, which is not. */
    public record YieldedWhileLoading(long to) implements Signal {}

    /**
     * The entry that this member committed at {@code index} has another term at the leader, so some member has lost
     * durable data. The member must not continue.
     */
    public record Diverged(long index, long term, long leaderTerm) implements Signal {}

    /** A forwarded proposal found no room during a leadership transfer; its client times out. */
    public record ForwardDropped(long from) implements Signal {}

    /** This read will not be answered (leader unknown, deposed, or not yet committed in its term for too long). */
    public record ReadDropped(long context) implements Signal {}

    /** A signal that only explains an election: the caller logs it and need not act on it. */
    public sealed interface ElectionNotice extends Signal {}

    /** The process of the leader of {@code term} seems to have exited. */
    public record LeaderSuspected(long leader, long term) implements ElectionNotice {}

    /** This member refused, or ignored, the request of {@code candidate} for a vote or pre-vote in {@code term}. */
    public record VoteRefused(boolean preVote, long candidate, long term, VoteRefusal reason)
            implements ElectionNotice {}

    /**
     * This member's election or pre-vote for {@code term} ended without a win. Every voter is in one of the lists.
     *
     * @param unanswered includes this member while its own vote is not durable
     */
    public record ElectionLost(
            boolean preVote,
            long term,
            ElectionLoss reason,
            int quorum,
            List<Long> granted,
            List<Long> refused,
            List<Long> unanswered)
            implements ElectionNotice {}
}
