package dev.akkad.raft;

import dev.akkad.base.Bytes;
import dev.akkad.base.LaterField;
import java.util.List;

/** Raft messages between members. {@code term} is the sender's term, or the term asked for in a pre-vote. */
public sealed interface Message {
    long term();

    long from();

    long to();

    /** Asks whether the receiver would grant a vote in {@code term}, without changing its state (thesis 9.6). */
    record PreVoteRequest(long term, long from, long to, long lastIndex, long lastTerm) implements Message {}

    /** @param suspects the sender suspects its leader too, so the grant counts in an early pre-vote */
    record PreVoteResponse(
            long term,
            long from,
            long to,
            boolean granted,
            @LaterField boolean suspects) implements Message {
        public PreVoteResponse(long term, long from, long to, boolean granted) {
            this(term, from, to, granted, false);
        }
    }

    /** @param transfer the leader asked for this election, so a live leader is no reason to refuse (thesis 3.10) */
    record VoteRequest(long term, long from, long to, long lastIndex, long lastTerm, boolean transfer)
            implements Message {}

    record VoteResponse(long term, long from, long to, boolean granted) implements Message {}

    /**
     * Entries after ({@code prevIndex}, {@code prevTerm}), and how far the leader has committed.
     *
     * @param announced how far the leader's log is durable, if the receiver may commit by that; otherwise 0
     */
    record AppendRequest(
            long term,
            long from,
            long to,
            long prevIndex,
            long prevTerm,
            long commit,
            List<Entry> entries,
            @LaterField long announced)
            implements Message {
        public AppendRequest(
                long term, long from, long to, long prevIndex, long prevTerm, long commit, List<Entry> entries) {
            this(term, from, to, prevIndex, prevTerm, commit, entries, 0);
        }
    }

    /**
     * Answer to an append.
     *
     * @param success whether the log matched at the request's {@code prevIndex}
     * @param index success: last index known to match; refusal: the request's {@code prevIndex}
     * @param hintIndex refusal: largest index at which the logs may still agree; -1: the receiver has no log base and
     *     needs a snapshot, because entries do not name the founding members
     * @param hintTerm refusal: term of the receiver's entry at {@code hintIndex}
     */
    record AppendResponse(long term, long from, long to, boolean success, long index, long hintIndex, long hintTerm)
            implements Message {}

    /** Asserts leadership. {@code round} is the leader's latest read round; a response confirms that round. */
    record Heartbeat(long term, long from, long to, long commit, long round) implements Message {}

    /**
     * @param loading the sender is loading its store and takes no leadership; it answers {@link TimeoutNow} so too
     * @param durable the sender's durable index, beyond which it has committed nothing by itself; 0 if it does not say
     */
    record HeartbeatResponse(
            long term,
            long from,
            long to,
            long round,
            @LaterField boolean loading,
            @LaterField long durable) implements Message {
        public HeartbeatResponse(long term, long from, long to, long round) {
            this(term, from, to, round, false, 0);
        }
    }

    /** The snapshot at ({@code index}, {@code snapshotTerm}) has been delivered separately; install it. */
    record InstallSnapshot(long term, long from, long to, long index, long snapshotTerm, Membership membership)
            implements Message {}

    /** Proposals that a follower forwards to the leader. */
    record ForwardedProposal(long term, long from, long to, List<Entry.Kind> kinds, List<Bytes> payloads)
            implements Message {}

    /**
     * A follower asks the leader for the index that a linearizable read must wait for.
     *
     * @param awaitsCommit whether the sender heeds {@link ReadIndexResponse#announced}. If not, the leader responds
     *     only when that index is committed.
     */
    record ReadIndexRequest(
            long term,
            long from,
            long to,
            long context,
            @LaterField boolean awaitsCommit) implements Message {}

    /** @param announced the index that the read must cover, if it is beyond the committed {@code index}; otherwise 0 */
    record ReadIndexResponse(
            long term,
            long from,
            long to,
            long context,
            long index,
            @LaterField long announced) implements Message {}

    /** Leadership transfer: the receiver must campaign now (thesis 3.10). */
    record TimeoutNow(long term, long from, long to) implements Message {}
}
