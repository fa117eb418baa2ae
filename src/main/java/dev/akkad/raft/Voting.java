package dev.akkad.raft;

import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;
import dev.akkad.raft.Message.VoteRequest;
import dev.akkad.raft.Message.VoteResponse;
import dev.akkad.raft.RaftEvent.VoteCast;
import org.jspecify.annotations.Nullable;

/**
 * Decides vote and pre-vote requests. The local configuration is not consulted: the candidate's configuration decides
 * whose votes count and may be newer (thesis 4.1), and the vote of a newly added member may be needed.
 */
final class Voting {
    private final Core core;

    Voting(Core core) {
        this.core = core;
    }

    /** The request's term is already the current term. A granted vote is sent only once it is durable. */
    void onVoteRequest(VoteRequest request) {
        VoteRefusal refusal = refusal(request, request.lastIndex(), request.lastTerm());
        if (refusal != null) {
            refuse(request, refusal);
            return;
        }
        if (core.log.hardState().votedFor() == Core.NOBODY) {
            core.emit(new VoteCast(core.term(), request.from()));
        }
        core.out.sendAfterWrite(new VoteResponse(core.term(), core.id(), request.from(), true));
        core.role().onVoteGranted(request.from());
    }

    /** Answers as a vote would be answered, but writes nothing (thesis 9.6). A grant carries the requested term. */
    void onPreVoteRequest(PreVoteRequest request) {
        VoteRefusal refusal = refusal(request, request.lastIndex(), request.lastTerm());
        if (refusal != null) {
            refuse(request, refusal);
            return;
        }
        // Waits for pending writes, because a member whose disk hangs could not cast the vote that this promises.
        core.out.sendAfterWrite(
                new PreVoteResponse(request.term(), core.id(), request.from(), true, core.suspicion.isConfirmed()));
        core.suspicion.onGrantedTo(request.from());
    }

    /** Rejects a vote or pre-vote request. A rejection promises nothing, so it does not wait for the disk. */
    void refuse(Message request, VoteRefusal reason) {
        core.out.send(
                request instanceof PreVoteRequest
                        ? new PreVoteResponse(core.term(), core.id(), request.from(), false)
                        : new VoteResponse(core.term(), core.id(), request.from(), false));
        reportRefusal(request, reason);
    }

    void reportRefusal(Message request, VoteRefusal reason) {
        boolean preVote = request instanceof PreVoteRequest;
        core.out.signal(new Step.VoteRefused(preVote, request.from(), request.term(), reason));
    }

    /** The voting rule: at most one vote per term, and only for an up-to-date log. Returns null to grant. */
    private @Nullable VoteRefusal refusal(Message request, long lastIndex, long lastTerm) {
        // A pre-vote usually asks about a future term, which has neither a vote nor a leader yet.
        if (request.term() <= core.term()) {
            long votedFor = core.log.hardState().votedFor();
            if (votedFor != Core.NOBODY && votedFor != request.from()) {
                return new VoteRefusal.AlreadyVoted(votedFor);
            }
            if (votedFor == Core.NOBODY && core.role().leader() != Core.NOBODY) {
                return new VoteRefusal.LeaderKnown(core.role().leader());
            }
        }
        return isUpToDate(lastIndex, lastTerm)
                ? null
                : new VoteRefusal.LogBehind(lastTerm, lastIndex, core.log.lastTerm(), core.log.lastIndex());
    }

    /** The election restriction of paper 5.4.1: the later last term, then the longer log. */
    private boolean isUpToDate(long lastIndex, long lastTerm) {
        if (lastTerm != core.log.lastTerm()) {
            return lastTerm > core.log.lastTerm();
        }
        return lastIndex >= core.log.lastIndex();
    }
}
