package dev.akkad.raft;

import static dev.akkad.raft.Cores.receive;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.Message.PreVoteRequest;
import dev.akkad.raft.Message.PreVoteResponse;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Member 2 follows member 3 in term 1. Ordinary pre-votes are turned off, so each pre-vote is an early one. */
final class SuspicionTest {
    private static final int HEARTBEAT = 5;
    private static final int ELECTION = 50;
    private static final Input SUSPECT = new Input.Suspect(3, true);
    private static final Input HEARD = receive(new Heartbeat(1, 3, 2, 0, 0));
    private static final Input ASKED = receive(new PreVoteRequest(2, 1, 2, 0, 0));
    private static final Input GRANTED = receive(new PreVoteResponse(2, 1, 2, true, true));

    private final Raft raft = follower();

    private static Raft follower() {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Cluster.membership(3, 0)));
        log.apply(new RaftEvent.TermStarted(1));
        RaftSettings settings = new RaftSettings(2, ELECTION, HEARTBEAT, 1 << 20, 8, 1 << 20, false);
        Raft raft = Raft.recover(settings, new SplittableRandom(1), log, 0);
        raft.step(HEARD);
        return raft;
    }

    private List<Message> sentDuring(int ticks) {
        return IntStream.range(0, ticks)
                .boxed()
                .flatMap(tick -> raft.step(Input.Tick.INSTANCE).messages().stream())
                .toList();
    }

    private void attempt() {
        raft.step(SUSPECT);
        assertThat(sentDuring(HEARTBEAT)).isEmpty();
        assertThat(sentDuring(HEARTBEAT)).contains(new PreVoteRequest(2, 2, 1, 0, 0));
    }

    private static int ticksUntilNextTerm(Raft member) {
        long term = member.term();
        int ticks = 0;
        for (; member.term() == term; ticks++) {
            member.step(Input.Tick.INSTANCE);
        }
        return ticks;
    }

    @Test
    void onlyTheGrantOfAnotherSuspectingVoterStartsATerm() {
        attempt();
        raft.step(receive(new PreVoteResponse(2, 1, 2, true, false)));
        assertThat(raft.leader()).isEqualTo(3);

        raft.step(GRANTED);
        assertThat(raft.role()).isEqualTo(RoleName.CANDIDATE);
    }

    @Test
    void aVoterAnswersOnlyAfterAMissedHeartbeat() {
        raft.step(SUSPECT);
        Cores.tick(raft, HEARTBEAT);
        assertThat(raft.step(ASKED).messagesAfterWrite()).isEmpty();

        Cores.tick(raft, 1);
        assertThat(raft.step(ASKED).messagesAfterWrite()).containsExactly(new PreVoteResponse(2, 2, 1, true, true));
    }

    static Stream<Input> signsOfLife() {
        return Stream.of(HEARD, receive(new Message.ReadIndexResponse(1, 3, 2, 1, 0, 0)), new Input.Suspect(3, false));
    }

    @ParameterizedTest
    @MethodSource("signsOfLife")
    void anySignOfLifeEndsIt(Input sign) {
        attempt();
        raft.step(sign);
        raft.step(GRANTED);

        assertThat(raft.term()).isEqualTo(1);
        assertThat(raft.step(ASKED).messagesAfterWrite()).isEmpty();
        assertThat(sentDuring(ELECTION / 2)).isEmpty();
    }

    @Test
    void theExitOfAFollowerIsIgnored() {
        raft.step(new Input.Suspect(1, true));

        assertThat(sentDuring(ELECTION - 1)).isEmpty();
    }

    @Test
    void aLoadingMemberVotesButDoesNotCampaign() {
        raft.step(new Input.Loading(true));
        raft.step(SUSPECT);

        assertThat(sentDuring(ELECTION / 2)).isEmpty();
        assertThat(raft.step(ASKED).messagesAfterWrite()).hasSize(1);
    }

    @Test
    void aSplitVoteIsRepeatedEarly() {
        attempt();
        Cores.persist(raft, raft.step(GRANTED));

        assertThat(sentDuring(3 * HEARTBEAT)).contains(new PreVoteRequest(3, 2, 1, 0, 0));
    }

    @Test
    void preVotesDoNotPostponeTheOrdinaryElection() {
        raft.step(SUSPECT);

        assertThat(ticksUntilNextTerm(raft)).isEqualTo(ticksUntilNextTerm(follower()));
    }

    @Test
    void norDoesAnEarlyTerm() {
        raft.step(SUSPECT);
        Cores.tick(raft, ELECTION - 1);
        Cores.persist(raft, raft.step(GRANTED));

        assertThat(ELECTION - 1 + ticksUntilNextTerm(raft)).isEqualTo(ticksUntilNextTerm(follower()));
    }
}
