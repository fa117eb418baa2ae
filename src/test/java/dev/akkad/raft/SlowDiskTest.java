package dev.akkad.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.raft.Step.LeadershipYielded;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leadership while disks hang or are slow. */
final class SlowDiskTest {
    private static final int ELECTION_TICKS = Cores.ELECTION_TICKS;

    private final Map<Long, Long> writeEnds = new HashMap<>();
    private final Map<Long, Integer> writing = new HashMap<>();
    private long now;
    private int leaderChanges;

    @Test
    void leaderWhoseDiskHangsHandsOver() {
        Cluster cluster = Cluster.of(3).elect(1).holdWrites(1);
        cluster.propose(1, "a").settle();

        cluster.run(ELECTION_TICKS + 2);

        assertThat(cluster.leader()).isNotZero().isNotEqualTo(1);
        assertThat(cluster.member(1).signals).contains(new LeadershipYielded(cluster.leader()));
        cluster.propose(cluster.leader(), "b").settle();
        assertThat(cluster.applied(cluster.leader())).containsExactly("a", "b");
    }

    @Test
    void leaderWhoseSuccessorDoesNotAnswerStepsDown() {
        Cluster cluster = Cluster.of(3).elect(1).holdWrites(1);
        cluster.propose(1, "a").settle();
        cluster.dropAll(message -> message instanceof Message.TimeoutNow);

        cluster.run(5 * ELECTION_TICKS);

        assertThat(cluster.member(1).signals).contains(new LeadershipYielded(0));
        assertThat(cluster.leader()).isNotZero().isNotEqualTo(1);
    }

    /** Its writes would queue behind those that hang, and its new terms would depose the leader. */
    @Test
    void memberWhoseDiskHangsDoesNotCampaign() {
        Cluster cluster = Cluster.of(3).elect(1).holdWrites(3);
        cluster.propose(1, "a").settle();
        cluster.isolate(3).run(10 * ELECTION_TICKS);

        assertThat(cluster.raft(3).term()).isEqualTo(1);
        assertThat(cluster.raft(3).leader()).isZero();

        cluster.heal().releaseWrites(3).settle().run(3);
        assertThat(cluster.leader()).isEqualTo(1);
        assertThat(cluster.applied(3)).containsExactly("a");
    }

    @Test
    void votesThatCannotBeWrittenAreNotAnnounced() {
        Raft voter = Cores.follower(2, 3, 1);
        voter.step(Cores.receive(Cores.append(1, 1, 2, 1, 1, 0, 1)));
        Cores.tick(voter, 2 * ELECTION_TICKS);

        Step asked = voter.step(Cores.receive(new Message.PreVoteRequest(2, 3, 2, 2, 1)));

        assertThat(asked.messages()).isEmpty();
        assertThat(asked.messagesAfterWrite()).containsExactly(new Message.PreVoteResponse(2, 2, 3, true));
    }

    /** How long the others were away is no evidence about disks. */
    @Test
    void leaderWhoseDiskHangsHandsOverSoonAfterAnOutageOfTheOthers() {
        Cluster cluster = Cluster.of(3).elect(1).crash(3).holdWrites(1);
        cluster.propose(1, "a").settle().run(100 * ELECTION_TICKS);
        assertThat(cluster.leader()).isEqualTo(1);

        cluster.restart(3).run(12 * ELECTION_TICKS);

        assertThat(cluster.leader()).isNotZero().isNotEqualTo(1);
    }

    /** The voters may not have received its request. */
    @Test
    void candidateWhoseDiskHungAsksAgainSoon() {
        Raft candidate = Cores.follower(1, 3, 1);
        Step campaign = candidate.step(Input.Campaign.INSTANCE);
        Cores.tick(candidate, 100 * ELECTION_TICKS);
        assertThat(candidate.term()).isEqualTo(2);

        candidate.step(new Input.Persisted(campaign.sequence()));
        Cores.tick(candidate, 12 * ELECTION_TICKS);

        assertThat(candidate.term()).isGreaterThan(2);
    }

    /** No quorum can commit without it, so no other leader would do better. */
    @Test
    void leaderThatIsNeededStays() {
        Cluster pair = Cluster.of(2).elect(1).holdWrites(1);
        pair.propose(1, "a").settle().run(10 * ELECTION_TICKS);
        assertThat(pair.leader()).isEqualTo(1);

        Cluster lone = Cluster.of(1).elect(1).holdWrites(1);
        lone.propose(1, "a").settle().run(10 * ELECTION_TICKS);
        assertThat(lone.leader()).isEqualTo(1);

        Cluster outvoted = Cluster.of(3).elect(1).crash(3).holdWrites(1);
        outvoted.propose(1, "a").settle().run(10 * ELECTION_TICKS);
        assertThat(outvoted.leader()).isEqualTo(1);
    }

    /** Each write takes the given number of ticks; what arrives meanwhile is batched. */
    @ParameterizedTest
    @ValueSource(ints = {3, 8, 15, 25})
    void clusterWhoseDisksAreAllSlowHasOneLeader(int writeTicks) {
        Cluster cluster = Cluster.of(3);
        cluster.members().forEach(member -> member.holdsWrites = true);
        runSlowly(cluster, 100 * ELECTION_TICKS, Map.of(1L, writeTicks, 2L, writeTicks, 3L, writeTicks));
        assertThat(cluster.leader()).as("leader").isNotZero();

        leaderChanges = 0;
        int before = cluster.applied(cluster.leader()).size();
        runSlowly(cluster, 100 * ELECTION_TICKS, Map.of(1L, writeTicks, 2L, writeTicks, 3L, writeTicks));
        assertThat(leaderChanges).isZero();
        assertThat(cluster.applied(cluster.leader())).hasSizeGreaterThan(before);
    }

    /** Leadership moves once, and stays with the faster member. */
    @Test
    void slowLeaderMakesRoomForAQuickOne() {
        Cluster cluster = Cluster.of(3).elect(1);
        cluster.members().forEach(member -> member.holdsWrites = true);

        runSlowly(cluster, 100 * ELECTION_TICKS, Map.of(1L, 15, 2L, 1, 3L, 1));

        assertThat(cluster.leader()).isIn(Set.of(2L, 3L));
        assertThat(leaderChanges).isEqualTo(1);
    }

    private void runSlowly(Cluster cluster, int ticks, Map<Long, Integer> writeTicks) {
        long leader = cluster.leader();
        for (int i = 0; i < ticks; i++) {
            now++;
            for (TestMember member : cluster.members()) {
                write(cluster, member, writeTicks.get(member.id));
            }
            if (cluster.leader() != 0 && now % 2 == 0) {
                cluster.propose(cluster.leader(), "x" + now);
            }
            cluster.run(1);
            if (cluster.leader() != 0 && cluster.leader() != leader) {
                leaderChanges += leader == 0 ? 0 : 1;
                leader = cluster.leader();
            }
        }
    }

    private void write(Cluster cluster, TestMember member, int ticks) {
        if (writing.getOrDefault(member.id, 0) > 0 && writeEnds.getOrDefault(member.id, 0L) <= now) {
            cluster.persist(member.id, writing.remove(member.id));
        }
        if (writing.getOrDefault(member.id, 0) == 0 && !member.writes.isEmpty()) {
            writing.put(member.id, member.writes.size());
            writeEnds.put(member.id, now + ticks);
        }
    }
}
