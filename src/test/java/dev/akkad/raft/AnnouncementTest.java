package dev.akkad.raft;

import static dev.akkad.raft.Cores.receive;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.HeartbeatResponse;
import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.ReadIndexResponse;
import dev.akkad.raft.Step.ReadReady;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leader's empty entry has the index 1, and is committed before each test begins. */
final class AnnouncementTest {
    private final Cluster cluster = Cluster.of(3).elect(1);

    AnnouncementTest() {
        cluster.step(1, new Input.Announce(true));
    }

    private void commitOnlyAtTheFollowers() {
        cluster.dropAll(AppendResponse.class::isInstance).propose(1, "a").settle();
    }

    @Test
    void aFollowerCommitsBeforeTheLeaderHearsOfItsWrite() {
        commitOnlyAtTheFollowers();

        assertThat(cluster.applied(2)).containsExactly("a");
        assertThat(cluster.applied(1)).isEmpty();
    }

    @Test
    void aFollowerWaitsForBothDisks() {
        cluster.holdWrites(1).holdWrites(3);
        commitOnlyAtTheFollowers();
        assertThat(cluster.raft(2).committed()).isEqualTo(1);

        cluster.releaseWrites(1).settle();
        assertThat(cluster.raft(2).committed()).isEqualTo(2);
        assertThat(cluster.raft(3).committed()).isEqualTo(1);

        cluster.releaseWrites(3);
        assertThat(cluster.raft(3).committed()).isEqualTo(2);
    }

    @Test
    void neitherTheAnnouncementNorTheCommitIsAcknowledgedAgain() {
        List<Message> acknowledgements = new ArrayList<>();
        cluster.dropAll(message -> {
            if (message instanceof AppendResponse && message.from() == 2) {
                acknowledgements.add(message);
            }
            return false;
        });

        cluster.propose(1, "a").settle();

        assertThat(acknowledgements).hasSize(1);
    }

    @Test
    void readsCoverAnAnnouncementAfterAnnouncementsHaveStopped() {
        commitOnlyAtTheFollowers();
        cluster.step(1, new Input.Announce(false));

        cluster.read(1, 7).read(3, 8).settle();

        assertThat(cluster.member(1).reads).containsExactly(new ReadReady(7, 2, 1));
        assertThat(cluster.member(3).reads).containsExactly(new ReadReady(8, 2, 1));
    }

    @Test
    void aFollowerThatCannotWaitIsAnsweredAfterTheCommit() {
        commitOnlyAtTheFollowers();

        assertThat(cluster.step(1, receive(new ReadIndexRequest(1, 3, 1, 7, false)))
                        .messages())
                .isEmpty();

        assertThat(cluster.step(1, receive(Cores.matches(1, 2, 1, 2))).messages())
                .contains(new ReadIndexResponse(1, 1, 3, 7, 2, 0));
    }

    @Test
    void theOldestRequestsOfSuchAFollowerAreKeptAndItsNewest() {
        commitOnlyAtTheFollowers();
        long newest = 3L * LeaderReads.HELD_MAX;
        for (long round = 1; round <= newest; round++) {
            cluster.step(1, receive(new ReadIndexRequest(1, 3, 1, round, false)));
        }

        assertThat(cluster.step(1, receive(Cores.matches(1, 2, 1, 2))).messages())
                .filteredOn(ReadIndexResponse.class::isInstance)
                .hasSize(LeaderReads.HELD_MAX)
                .startsWith(new ReadIndexResponse(1, 1, 3, 1, 2, 0))
                .endsWith(new ReadIndexResponse(1, 1, 3, newest, 2, 0));
    }

    @Test
    void aReadPassesAStuckAnnouncementOnlyIfBothFollowersSayThatTheyLackIt() {
        cluster.dropAll(Message.AppendRequest.class::isInstance).propose(1, "a").settle();
        for (int tick = 0; tick < Cores.ELECTION_TICKS / 2; tick++) {
            cluster.step(1, Input.Tick.INSTANCE);
        }
        cluster.settle();

        assertThat(indexAfterRound(1, 1, 1)).isEqualTo(1);
        assertThat(indexAfterRound(2, 1, 2)).isEqualTo(2);
        assertThat(indexAfterRound(3, 0, 1)).as("0.3.0 does not say").isEqualTo(2);
    }

    private long indexAfterRound(long round, long durableAtSecond, long durableAtThird) {
        cluster.read(1, round);
        assertThat(cluster.step(1, receive(new HeartbeatResponse(1, 2, 1, round, false, durableAtSecond)))
                        .reads())
                .isEmpty();
        return cluster.step(1, receive(new HeartbeatResponse(1, 3, 1, round, false, durableAtThird)))
                .reads()
                .getFirst()
                .index();
    }

    @Test
    void nothingIsAnnouncedDuringAChangeOfTheMembership() {
        cluster.dropAll(AppendResponse.class::isInstance).change(1, ConfigChange.Type.ADD_VOTER, 4);

        cluster.propose(1, "a").settle();

        assertThat(cluster.raft(2).committed()).isEqualTo(1);
    }
}
