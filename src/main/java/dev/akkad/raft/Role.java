package dev.akkad.raft;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.ForwardedProposal;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.HeartbeatResponse;
import dev.akkad.raft.Message.InstallSnapshot;
import dev.akkad.raft.Message.PreVoteResponse;
import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.ReadIndexResponse;
import dev.akkad.raft.Message.TimeoutNow;
import dev.akkad.raft.Message.VoteResponse;
import dev.akkad.raft.Step.ChangeDropped;
import dev.akkad.raft.Step.ProposalsDropped;
import dev.akkad.raft.Step.ReadDropped;
import java.util.List;

/**
 * The behavior of a member in one role. {@link MessageHandler} applies the term rules before a role sees a message.
 *
 * <p>Every transition goes through {@link Core#become}. These are all of them:
 *
 * <pre>
 * from          to            trigger                                              decided in
 * (recovery)    Follower      always, with no known leader                         Core
 * any           Follower      message with a higher term (1)                       MessageHandler.receive
 * Follower      Follower      first message from the leader of this term           Follower.onLeaderContact
 * Follower      PreCandidate  election timeout (2); later if its disk stalls or    Follower.onTick
 *                             it is loading, and until then it knows no leader
 * Follower      Candidate     TimeoutNow, if it is a voter and not loading         Follower.onTimeoutNow
 * non-leader    PreCandidate  Input.Campaign, if it may campaign (2)               Raft.campaign
 * non-leader    Candidate     a quorum suspects the leader and granted a pre-vote  Suspicion.count
 * PreCandidate  Candidate     a quorum granted the pre-vote                        PreCandidate.onWon
 * PreCandidate  Follower      it granted its vote to another candidate             PreCandidate.onVoteGranted
 * Candidate     Leader        a quorum granted the vote                            Candidate.onWon
 * Electing (3)  PreCandidate  election timeout (2)                                 Electing.onTick
 * Electing      Follower      so many refused that no quorum is left               Electing.count
 * Electing      Follower      append, heartbeat or snapshot in the current term    Electing.concedeTo
 * Leader        Follower      no quorum heard from for an election timeout         Leader.onTick
 * Leader        Follower      its disk stalls, and a transfer failed or has no     Leader.yieldLeadership
 *                             target
 * Leader        Follower      its own removal is committed and confirmed           Leader.leave
 * any           TakingOver    Input.TakeOver, if its pairing is still the last     Pair.takeOver
 * TakingOver    Leader        its record is durable; it hears nobody until then    TakingOver.onPersisted
 *
 * (1) Except pre-vote requests, granted pre-votes, and vote requests ignored because a leader is alive. This is also
 *     how a successful leadership transfer ends.
 * (2) Candidate, if pre-vote is disabled.
 * (3) PreCandidate or Candidate.
 * </pre>
 *
 * <p>What each role does with an input; a dash means that it is ignored as late or misdirected:
 *
 * <pre>
 *                     Follower   PreCandidate  Candidate  Leader
 * tick                wait       wait          wait       heartbeat, check quorum
 * leader's messages   accept     follow        follow     impossible: one leader per term
 * vote responses      –          count         count      –
 * append responses    –          –             –          count
 * proposals, reads    forward    drop          drop       accept
 * TimeoutNow          campaign   –             –          –
 * </pre>
 */
abstract sealed class Role permits Follower, Electing, TakingOver, Leader {
    final Core core;

    Role(Core core) {
        this.core = core;
    }

    abstract RoleName name();

    /** The known leader, 0 = none. */
    abstract long leader();

    /** Whether a live leader is known, so that votes for others are ignored (thesis 4.2.3). */
    abstract boolean knowsLiveLeader();

    abstract void onTick();

    /** Ticks until this role acts without any other input. */
    abstract int ticksUntilDue();

    abstract void onAppendRequest(AppendRequest request);

    abstract void onHeartbeat(Heartbeat heartbeat);

    abstract void onInstallSnapshot(InstallSnapshot snapshot);

    void onEnter() {}

    void onExit() {}

    void onPersisted() {}

    void onAdvanceElection(int ticks) {}

    void onVoteGranted(long candidate) {}

    /** Called just before this role ends because {@code message} carries a higher term. */
    void onHigherTerm(Message message, boolean isFromLeader) {}

    void onPropose(List<Bytes> payloads) {
        core.out.signal(new ProposalsDropped(payloads));
    }

    void onProposeChange(ConfigChange change) {
        core.out.signal(new ChangeDropped(change));
    }

    void onReadIndex(long context) {
        core.out.signal(new ReadDropped(context));
    }

    void onBeginRound() {}

    void onAnnounce(boolean isWanted) {}

    void onTransferLeadership(long to) {}

    void onSnapshotSent(long to, boolean delivered) {}

    void onOverflowRead(Input.OverflowRead read) {}

    void onUnreachable(long to) {}

    void onPreVoteResponse(PreVoteResponse response) {}

    void onVoteResponse(VoteResponse response) {}

    void onAppendResponse(AppendResponse response) {}

    void onHeartbeatResponse(HeartbeatResponse response) {}

    void onForwardedProposal(ForwardedProposal proposal) {}

    void onReadIndexRequest(ReadIndexRequest request) {}

    void onReadIndexResponse(ReadIndexResponse response) {}

    void onTimeoutNow(TimeoutNow request) {}
}
