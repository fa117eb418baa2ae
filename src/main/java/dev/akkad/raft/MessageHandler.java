package dev.akkad.raft;

import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.ForwardedProposal;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.HeartbeatResponse;
import dev.akkad.raft.Message.InstallSnapshot;
import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;
import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.ReadIndexResponse;
import dev.akkad.raft.Message.TimeoutNow;
import dev.akkad.raft.Message.VoteRequest;
import dev.akkad.raft.Message.VoteResponse;

/** Applies the term rules that all roles share (paper 5.1), then passes the message to the current role. */
final class MessageHandler {
    private final Core core;
    private final Voting voting;

    MessageHandler(Core core) {
        this.core = core;
        this.voting = new Voting(core);
    }

    void receive(Message message) {
        if (message.to() != core.id() || core.pair.ignores(message)) {
            return;
        }
        core.suspicion.onAlive(message.from());
        if (isIgnoredVoteRequest(message)) {
            voting.reportRefusal(message, new VoteRefusal.LeaderKnown(role().leader()));
            return;
        }
        if (message instanceof PreVoteResponse response && response.granted()) {
            // A granted pre-vote carries the requested term, which has not started yet.
            if (response.term() == core.term() + 1) {
                deliver(message);
                core.suspicion.onGrant(response);
            }
            return;
        }
        if (message.term() < core.term()) {
            answerStale(message);
            return;
        }
        if (message.term() > core.term() && !(message instanceof PreVoteRequest)) {
            role().onHigherTerm(message, isFromLeader(message));
            core.enterTerm(message.term(), isFromLeader(message) ? message.from() : Core.NOBODY);
        }
        deliver(message);
    }

    private void deliver(Message message) {
        switch (message) {
            case PreVoteRequest request -> voting.onPreVoteRequest(request);
            case VoteRequest request -> voting.onVoteRequest(request);
            case PreVoteResponse response -> role().onPreVoteResponse(response);
            case VoteResponse response -> role().onVoteResponse(response);
            case AppendRequest request -> role().onAppendRequest(request);
            case AppendResponse response -> role().onAppendResponse(response);
            case Heartbeat heartbeat -> role().onHeartbeat(heartbeat);
            case HeartbeatResponse response -> role().onHeartbeatResponse(response);
            case InstallSnapshot install -> role().onInstallSnapshot(install);
            case ForwardedProposal proposal -> role().onForwardedProposal(proposal);
            case ReadIndexRequest request -> role().onReadIndexRequest(request);
            case ReadIndexResponse response -> role().onReadIndexResponse(response);
            case TimeoutNow timeout -> role().onTimeoutNow(timeout);
        }
    }

    /**
     * While a leader is alive, vote requests are ignored and do not raise the term: they come from a partitioned or
     * removed member (thesis 4.2.3). The exception is an election that the leader requested.
     */
    private boolean isIgnoredVoteRequest(Message message) {
        boolean unasked = message instanceof PreVoteRequest || message instanceof VoteRequest vote && !vote.transfer();
        return unasked && core.role().knowsLiveLeader();
    }

    /**
     * A message of an older term changes nothing, but a deposed leader or an outdated candidate needs the reply to
     * learn the current term. The reply promises nothing, so it may be sent before that term is durable.
     */
    private void answerStale(Message message) {
        long to = message.from();
        if (isFromLeader(message)) {
            core.out.send(new AppendResponse(core.term(), core.id(), to, false, 0, 0, 0));
        } else if (message instanceof VoteRequest || message instanceof PreVoteRequest) {
            voting.refuse(message, new VoteRefusal.StaleTerm(core.term()));
        }
    }

    static boolean isFromLeader(Message message) {
        return message instanceof AppendRequest || message instanceof Heartbeat || message instanceof InstallSnapshot;
    }

    private Role role() {
        return core.role();
    }
}
