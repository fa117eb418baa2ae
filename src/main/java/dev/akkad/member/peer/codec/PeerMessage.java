package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.base.LaterField;
import dev.akkad.machine.AuthChange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.raft.Message;
import java.util.List;

/** Messages between members: batches of Raft messages, calls forwarded to the leader, snapshots, probes and hashes. */
public sealed interface PeerMessage {
    /** Raft messages of one turn, in order. @param history the id of the sender's; 0 = it knows none */
    record RaftBatch(List<Message> messages, @LaterField long history) implements PeerMessage {}

    /**
     * A follower forwards a keep-alive; {@code correlation} comes back.
     *
     * @param caller the client, whom the leader authorizes
     * @param term the follower's when it sent this. A leader of that term may be a majority with it.
     */
    record KeepAliveRequest(
            long correlation,
            long leaseId,
            @LaterField Principal caller,
            @LaterField long term) implements PeerMessage {}

    /**
     * @param ttlSeconds 0 = no such lease; meaningless unless the responder {@link #leads}
     * @param term that of the request. The response counts only while the follower is still in it, unless it is 0.
     */
    record KeepAliveResponse(
            long correlation, long ttlSeconds, @LaterField long term) implements PeerMessage {
        public static KeepAliveResponse notLeader(long correlation) {
            return new KeepAliveResponse(correlation, -1, 0);
        }

        public boolean leads() {
            return ttlSeconds >= 0;
        }
    }

    /** @param term as in {@link KeepAliveRequest} */
    record TimeToLiveRequest(
            long correlation,
            long leaseId,
            boolean keys,
            @LaterField Principal caller,
            @LaterField long term) implements PeerMessage {}

    /** The leader refuses the caller of a keep-alive or a TimeToLive. */
    record LeaseCallRefused(long correlation, EtcdError error) implements PeerMessage {}

    /** @param leads whether the responder is the leader; if not, the other fields are meaningless */
    record TimeToLiveResponse(
            long correlation, boolean leads, long ttlSeconds, long grantedTtlSeconds, List<Bytes> keys)
            implements PeerMessage {
        public static TimeToLiveResponse notLeader(long correlation) {
            return new TimeToLiveResponse(correlation, false, -1, 0, List.of());
        }
    }

    /** Asks the leader for a page of its leases, soonest to expire first. */
    record LeaseOrderRequest(long correlation, long skip, int limit) implements PeerMessage {}

    /** @param leads whether the responder runs the leases' timers; if not, there are no ids */
    record LeaseOrderResponse(long correlation, boolean leads, List<Long> ids) implements PeerMessage {}

    /**
     * One piece of the machine's state at ({@code index}, {@code term}), from a leader to a follower that is behind.
     *
     * @param offset number of this piece, from 0
     * @param last whether the state is complete with this piece
     * @param checksum CRC-32C of all pieces so far
     * @param tokens with the last piece, the simple tokens that the entries up to {@code index} issued
     * @param transfer the id of the transfer
     * @param attempt from 1; rises each time that the sender goes back to the acknowledged offset
     */
    record SnapshotChunk(
            long index,
            long term,
            long offset,
            boolean last,
            int checksum,
            Bytes data,
            @LaterField List<AuthChange.TokenIssued> tokens,
            @LaterField long transfer,
            @LaterField int attempt)
            implements PeerMessage {}

    /** A member with an empty log asks whether it has taken part in the cluster before. */
    record AmIKnown() implements PeerMessage {}

    /** @param started whether the asker has published itself before, and so once had a log */
    record YouAreKnown(boolean started) implements PeerMessage {}

    /**
     * Asks for the hash of the receiver's keys at {@code revision}; repeated until it is answered.
     *
     * @param compactRevision with which the asker computed its own hash; only such a hash is comparable
     * @param stateIndex the log index at which to compare leases, users, alarms and members too; 0 = do not
     */
    record HashQuestion(
            long correlation,
            long revision,
            long compactRevision,
            @LaterField long stateIndex) implements PeerMessage {}

    /**
     * @param revision the responder's current one; at least the requested one if there is a hash
     * @param hash of the keys at the requested revision, computed with {@code compactRevision}
     * @param stateIndex as requested; 0 = the responder has no hash for it
     * @param history as in {@link RaftBatch}
     * @param origin the member whose unconfirmed snapshot the responder holds, or else itself or 0
     */
    record HashAnswer(
            long correlation,
            HashState state,
            long revision,
            int hash,
            long compactRevision,
            @LaterField long stateIndex,
            @LaterField long stateHash,
            @LaterField long history,
            @LaterField long origin)
            implements PeerMessage {
        /** An answer without a state hash. */
        public static HashAnswer ofKeys(
                long correlation, HashState state, long revision, int hash, long compactRevision) {
            return new HashAnswer(correlation, state, revision, hash, compactRevision, 0, 0, 0, 0);
        }

        public HashAnswer with(StateHash other) {
            return new HashAnswer(
                    correlation, state, revision, hash, compactRevision, other.index(), other.hash(), history, origin);
        }

        public HashAnswer from(long ownHistory, long ownOrigin) {
            return new HashAnswer(
                    correlation, state, revision, hash, compactRevision, stateIndex, stateHash, ownHistory, ownOrigin);
        }
    }

    /** The outcome of a {@link HashQuestion}. */
    enum HashState {
        /** It is being computed. */
        UNDER_WAY,
        HASHED,
        COMPACTED,
        /** The responder has not reached that revision. */
        FUTURE,
        /** The store cannot be read now. */
        UNAVAILABLE
    }

    /**
     * Forwards a client's membership change to the leader; repeated until it is answered.
     *
     * @param id the request id that the entry will carry, by which the waiting client is found
     * @param strict whether enough members must have started
     * @param after the commit index when the client asked, which its entry must follow; 0 = not sent
     * @param caller as in {@link KeepAliveRequest}
     */
    record ChangeAsked(
            long id,
            MemberChange.Kind kind,
            long memberId,
            List<String> peerUrls,
            boolean strict,
            @LaterField long after,
            @LaterField Principal caller)
            implements PeerMessage {
        public MemberChange change() {
            return new MemberChange(kind, memberId, peerUrls);
        }
    }

    /** The leader, which has applied the log up to {@code appliedIndex}, refuses a change. */
    record ChangeRefused(long id, EtcdError error, long appliedIndex) implements PeerMessage {}

    /** The receiver was removed from the cluster, and its messages are dropped. */
    record YouAreRemoved() implements PeerMessage {}

    /** The same from a forced history, whose other messages the receiver ignores. */
    record RemovedByForce(Bytes lineage) implements PeerMessage {}

    /** An encoded {@code PairReport}, which only members with a witness read. */
    record OfPair(Bytes report) implements PeerMessage {}

    /**
     * A ping, which is sent back at once with {@code echo} set.
     *
     * @param sentNanos the pinging member's monotonic time
     * @param protocol the number of the sender's {@link dev.akkad.machine.request.Protocol}; 0 = the first
     * @param source hash of the snapshot that the sender was restored from; 1 = none, 0 = unknown
     * @param wallMillis the sender's wall clock; 0 = not sent
     * @param entryBytesMax the largest entry that the sender takes; 0 = not sent
     * @param stalled whether the sender is a leader that commits nothing
     * @param replica whether the sender runs with {@code --replica}
     * @param history as in {@link RaftBatch}
     * @param majorityMicros the sender's round trip to its nearest majority; 0 = unknown
     */
    record RoundTrip(
            long sentNanos,
            boolean echo,
            @LaterField int protocol,
            @LaterField long source,
            @LaterField long wallMillis,
            @LaterField int entryBytesMax,
            @LaterField boolean stalled,
            @LaterField boolean replica,
            @LaterField Candidacy candidacy,
            @LaterField long history,
            @LaterField long majorityMicros)
            implements PeerMessage {
        /** The {@code sentNanos} of one that only announces, and measures no round trip. */
        public static final long UNTIMED = 0;

        /** Such an echo is sent unasked before {@link YouAreRemoved}, to say which history removes the receiver. */
        public boolean mayPrecedeRemoval() {
            return echo && sentNanos == UNTIMED;
        }
    }

    /** Asks for a report now: somebody looks at the sender's page, or one is overdue. */
    record ReportRequest() implements PeerMessage {}

    /** It is also sent unasked. */
    record ReportResponse(MemberReport report) implements PeerMessage {}

    /**
     * The follower has written the chunks before {@code nextOffset}, or rejects the transfer.
     *
     * @param transfer as in the chunk; 0 in the answer to an {@code InstallSnapshot}
     * @param gapIn the attempt of a chunk that arrived beyond {@code nextOffset} and was ignored; 0 = there is no gap
     */
    record SnapshotAck(
            long index,
            long nextOffset,
            boolean rejected,
            @LaterField long transfer,
            @LaterField int gapIn) implements PeerMessage {
        /** The answer to an {@code InstallSnapshot} for a snapshot that the follower does not have. */
        public static SnapshotAck missing(long index) {
            return new SnapshotAck(index, 0, true, 0, 0);
        }
    }
}
