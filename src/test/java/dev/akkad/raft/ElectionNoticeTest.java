package dev.akkad.raft;

import static dev.akkad.raft.Cores.receive;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;
import dev.akkad.raft.Message.VoteRequest;
import dev.akkad.raft.Message.VoteResponse;
import dev.akkad.raft.Step.ElectionLost;
import dev.akkad.raft.Step.VoteRefused;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The core reports the reason for every refused vote and every lost election. */
final class ElectionNoticeTest {
    private static List<Step.Signal> signals(Raft raft, Message message) {
        return raft.step(receive(message)).signals();
    }

    /** Member 1 of three, at term 1, asking for pre-votes for term 2. */
    private static Raft preCandidate() {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Cluster.membership(3, 0)));
        log.apply(new RaftEvent.TermStarted(1));
        RaftSettings settings = new RaftSettings(1, Cores.ELECTION_TICKS, 1, 1 << 20, 8, 1 << 20, true);
        Raft raft = Raft.recover(settings, new SplittableRandom(1), log, 0);
        raft.step(Input.Campaign.INSTANCE);
        return raft;
    }

    /** For member 1 of three, which has only its own vote for term 2. */
    private static ElectionLost lostUnanswered(boolean preVote, ElectionLoss reason) {
        return new ElectionLost(preVote, 2, reason, 2, List.of(1L), List.of(), List.of(2L, 3L));
    }

    @Test
    void grantedVotesAndWonElectionsAreNotReported() {
        Raft voter = Cores.follower(1, 3, 1);
        assertThat(signals(voter, new PreVoteRequest(2, 2, 1, 1, 1))).isEmpty();
        assertThat(signals(voter, new VoteRequest(2, 2, 1, 1, 1, false))).isEmpty();

        assertThat(signals(preCandidate(), new PreVoteResponse(2, 2, 1, true))).isEmpty();
        assertThat(signals(Cores.candidate(1, 3, 1), new VoteResponse(2, 2, 1, true)))
                .isEmpty();
    }

    @Test
    void refusalOfAnOutdatedLogNamesBothLogs() {
        Raft voter = Cores.follower(1, 3, 1, 2, 2);
        VoteRefusal reason = new VoteRefusal.LogBehind(1, 7, 2, 3);

        assertThat(signals(voter, new PreVoteRequest(4, 2, 1, 7, 1)))
                .containsExactly(new VoteRefused(true, 2, 4, reason));
        assertThat(signals(voter, new VoteRequest(4, 2, 1, 7, 1, false)))
                .containsExactly(new VoteRefused(false, 2, 4, reason));
    }

    @Test
    void refusalOfASecondCandidateNamesTheFirst() {
        Raft voter = Cores.follower(1, 3, 1);
        voter.step(receive(new VoteRequest(4, 2, 1, 1, 1, false)));
        VoteRefusal reason = new VoteRefusal.AlreadyVoted(2);

        assertThat(signals(voter, new PreVoteRequest(4, 3, 1, 1, 1)))
                .containsExactly(new VoteRefused(true, 3, 4, reason));
        assertThat(signals(voter, new VoteRequest(4, 3, 1, 1, 1, false)))
                .containsExactly(new VoteRefused(false, 3, 4, reason));
    }

    @Test
    void refusalOfAStaleTermNamesTheCurrentTerm() {
        Raft voter = Cores.follower(1, 3, 5);
        VoteRefusal reason = new VoteRefusal.StaleTerm(5);

        assertThat(signals(voter, new PreVoteRequest(4, 2, 1, 9, 3)))
                .containsExactly(new VoteRefused(true, 2, 4, reason));
        assertThat(signals(voter, new VoteRequest(4, 2, 1, 9, 3, false)))
                .containsExactly(new VoteRefused(false, 2, 4, reason));
    }

    @Test
    void requestIgnoredUnderALiveLeaderNamesTheLeader() {
        Raft voter = Cores.follower(1, 3, 1);
        voter.step(receive(new Heartbeat(1, 3, 1, 0, 0)));
        VoteRefusal reason = new VoteRefusal.LeaderKnown(3);

        Step ignored = voter.step(receive(new PreVoteRequest(4, 2, 1, 1, 1)));

        assertThat(ignored.messages()).isEmpty();
        assertThat(ignored.signals()).containsExactly(new VoteRefused(true, 2, 4, reason));
        // A transfer is not ignored, but this term has its leader already.
        assertThat(signals(voter, new VoteRequest(1, 2, 1, 1, 1, true)))
                .containsExactly(new VoteRefused(false, 2, 1, reason));
    }

    @Test
    void electionRefusedByTooManyListsEveryVoter() {
        Raft candidate = Cores.candidate(1, 5, 1);
        assertThat(signals(candidate, new VoteResponse(2, 2, 1, false))).isEmpty();
        assertThat(signals(candidate, new VoteResponse(2, 3, 1, false))).isEmpty();

        assertThat(signals(candidate, new VoteResponse(2, 5, 1, false)))
                .containsExactly(new ElectionLost(
                        false, 2, new ElectionLoss.Refused(), 3, List.of(1L), List.of(2L, 3L, 5L), List.of(4L)));
    }

    @Test
    void unansweredPreVoteTimesOut() {
        Raft raft = preCandidate();
        List<Step.Signal> signals = new ArrayList<>();
        for (int i = 0; i < 2 * Cores.ELECTION_TICKS && signals.isEmpty(); i++) {
            signals.addAll(raft.step(Input.Tick.INSTANCE).signals());
        }

        assertThat(signals).containsExactly(lostUnanswered(true, new ElectionLoss.TimedOut()));
    }

    @Test
    void electionLostToALeaderNamesIt() {
        assertThat(signals(Cores.candidate(1, 3, 1), new Heartbeat(2, 3, 1, 0, 0)))
                .containsExactly(lostUnanswered(false, new ElectionLoss.OtherLeader(3, 2)));
        assertThat(signals(Cores.candidate(1, 3, 1), new Heartbeat(5, 3, 1, 0, 0)))
                .containsExactly(lostUnanswered(false, new ElectionLoss.OtherLeader(3, 5)));
    }

    @Test
    void electionEndedByAHigherTermNamesItsSender() {
        assertThat(signals(preCandidate(), new PreVoteResponse(7, 3, 1, false)))
                .containsExactly(lostUnanswered(true, new ElectionLoss.HigherTerm(3, 7)));
    }

    @Test
    void preCandidateThatVotesForAnotherNamesIt() {
        assertThat(signals(preCandidate(), new VoteRequest(1, 3, 1, 0, 0, false)))
                .containsExactly(lostUnanswered(true, new ElectionLoss.VotedForOther(3)));
    }
}
