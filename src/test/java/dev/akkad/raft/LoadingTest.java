package dev.akkad.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.raft.Step.YieldedWhileLoading;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that is loading its store leads only while no other can. */
final class LoadingTest {
    private static final int ELECTION_TICKS = Cores.ELECTION_TICKS;
    private static final int SEEDS = 50;

    private static Cluster cluster(long seed, boolean preVote) {
        return Cluster.of(Cluster.membership(3, 0), Cluster.Options.DEFAULT.withPreVote(preVote), seed);
    }

    private static Cluster load(Cluster cluster, long... ids) {
        LongStream.of(ids).forEach(id -> cluster.step(id, new Input.Loading(true)));
        return cluster;
    }

    private static long nextLeader(Cluster cluster, int elections) {
        for (int i = 0; i < elections * ELECTION_TICKS && cluster.leader() == 0; i++) {
            cluster.run(1);
        }
        return cluster.leader();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOtherMemberIsElected(boolean preVote) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Cluster cluster = load(cluster(seed, preVote).elect(1), 2).run(10 * ELECTION_TICKS);

            assertThat(nextLeader(cluster.crash(1), 2)).as("seed %d", seed).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOnlyFullLogIsElectedAndHandsOver(boolean preVote) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Cluster cluster = load(cluster(seed, preVote).elect(1), 2).isolate(3);
            cluster.propose(1, "a").settle().crash(1).heal();

            assertThat(nextLeader(cluster, 20)).as("seed %d", seed).isEqualTo(2);
            assertThat(cluster.run(2).leader()).as("seed %d", seed).isEqualTo(3);
            assertThat(cluster.applied(3)).containsExactly("a");
        }
    }

    @Test
    void membersThatAreAllLoadingElectOneAndTheFirstToFinishTakesOver() {
        Cluster cluster = load(Cluster.of(3), 1, 2, 3);
        long first = nextLeader(cluster, 10);
        assertThat(first).isNotZero();
        long term = cluster.raft(first).term();
        assertThat(cluster.run(10 * ELECTION_TICKS).raft(first).term()).isEqualTo(term);

        long loaded = first % 3 + 1;
        cluster.step(loaded, new Input.Loading(false));

        assertThat(cluster.run(3).leader()).isEqualTo(loaded);
    }

    @Test
    void aSingleVoterDoesNotWaitLonger() {
        assertThat(nextLeader(load(Cluster.of(1), 1), 2)).isEqualTo(1);
    }

    @Test
    void aMemberPastItsTimeoutCampaignsOnceItHasLoaded() {
        Cluster cluster = load(Cluster.of(3), 1, 2, 3).run(2 * ELECTION_TICKS);

        cluster.step(2, new Input.Loading(false));

        assertThat(cluster.run(1).leader()).isEqualTo(2);
    }

    @Test
    void itIsNeitherHeirNorTarget() {
        Cluster cluster = load(Cluster.of(3).elect(1), 2).run(1);
        assertThat(cluster.raft(1).heir()).isEqualTo(3);

        cluster.step(1, new Input.TransferLeadership(2));

        assertThat(cluster.raft(1).transferring()).isZero();
        assertThat(load(cluster, 3).run(1).raft(1).heir()).isZero();
    }

    @Test
    void aTransferEndsAtOnceWhenItsTargetHasBegunToLoad() {
        Cluster cluster = load(Cluster.of(3).elect(1), 2);

        cluster.step(1, new Input.TransferLeadership(2));
        cluster.settle().propose(1, "a").settle();

        assertThat(cluster.leader()).isEqualTo(1);
        assertThat(cluster.applied(1)).containsExactly("a");
    }

    @Test
    void aLeaderThatReopensItsStoreHandsOverOnlyAfterATimeout() {
        Cluster cluster = load(Cluster.of(3).elect(1).run(5 * ELECTION_TICKS), 1);

        assertThat(cluster.run(ELECTION_TICKS - 1).leader()).isEqualTo(1);
        assertThat(cluster.run(1).leader()).isIn(2L, 3L);
        assertThat(cluster.member(1).signals).contains(new YieldedWhileLoading(cluster.leader()));
    }

    @Test
    void aLoadingLeaderTakesWritesBetweenTransfersThatFail() {
        Cluster cluster = load(Cluster.of(3).elect(1), 1).dropAll(Message.TimeoutNow.class::isInstance);

        cluster.run(2 * ELECTION_TICKS + 1).propose(1, "a").settle();

        assertThat(cluster.applied(2)).containsExactly("a");
    }
}
