package dev.akkad.raft;

import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;

/**
 * Checks whether an election could be won before starting a term (thesis 9.6), so that a partitioned member does not
 * depose a healthy leader with a higher term when it returns. Changes no durable state.
 */
final class PreCandidate extends Electing {
    PreCandidate(Core core) {
        super(core);
    }

    @Override
    RoleName name() {
        return RoleName.PRE_CANDIDATE;
    }

    @Override
    void onEnter() {
        long last = core.log.lastIndex();
        long lastTerm = core.log.lastTerm();
        for (long to : core.electorate()) {
            core.out.send(new PreVoteRequest(core.term() + 1, core.id(), to, last, lastTerm));
        }
        count(core.id(), true);
    }

    /** Voting for another candidate ends this member's own attempt. */
    @Override
    void onVoteGranted(long candidate) {
        reportLoss(new ElectionLoss.VotedForOther(candidate));
        core.follow(Core.NOBODY);
    }

    @Override
    void onPreVoteResponse(PreVoteResponse response) {
        count(response.from(), response.granted());
    }

    /** Its requests went to members that had not started. A real election is left to finish. */
    @Override
    void onAdvanceElection(int ticks) {
        shortenWait(ticks);
    }

    @Override
    void onWon() {
        core.become(new Candidate(core, false));
    }
}
