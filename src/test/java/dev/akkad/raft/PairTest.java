package dev.akkad.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 leads a pair. The test plays the witness, by giving at most one member its claim. */
final class PairTest {
    private final Cluster cluster = Cluster.of(2).elect(1);

    @BeforeEach
    void pair() {
        change(1, ConfigChange.Type.WITNESS, 77).settle();
    }

    private Cluster change(long leader, ConfigChange.Type type, long id) {
        cluster.step(leader, new Input.ChangePair(view(leader).membership(), new ConfigChange(type, id, Bytes.EMPTY)));
        return cluster;
    }

    private PairView view(long id) {
        return cluster.raft(id).pairView();
    }

    private Step takeOver(long id) {
        return cluster.step(id, new Input.TakeOver(view(id).witness().pairingIndex(), Bytes.of(9), false));
    }

    @Test
    void bothMayClaimAfterTrimmingAndAPowerCut() {
        for (long id = 1; id <= 2; id++) {
            cluster.compact(id, Long.MAX_VALUE).crash(id).restart(id);

            assertThat(cluster.raft(id).lastConfigIndex()).isZero();
            assertThat(view(id).mayClaim()).isTrue();
        }
        assertThat(view(1).witness()).isEqualTo(view(2).witness());
    }

    @Test
    void theSurvivorKeepsAWriteWhoseCommitItHasNotHeard() {
        cluster.propose(1, "acknowledged").deliverOnce().deliverOnce().drop(1, 2);
        assertThat(cluster.applied(1)).containsExactly("acknowledged");
        assertThat(cluster.applied(2)).isEmpty();

        cluster.crash(1);
        takeOver(2);

        assertThat(cluster.propose(2, "alone").applied(2)).containsExactly("acknowledged", "alone");
    }

    @Test
    void aTakeoverIsSilentUntilItIsDurable() {
        cluster.holdWrites(2);
        takeOver(2);
        cluster.propose(1, "late").tick(1, 1).tick(2, 30).deliverOnce();

        assertThat(cluster.inFlight()).isEmpty();
        assertThat(cluster.releaseWrites(2).leader()).isEqualTo(2);
    }

    @Test
    void theDeposedLeaderConfirmsNoRead() {
        takeOver(2);
        cluster.drop(2, 1).read(1, 5).settle();

        assertThat(cluster.member(1).reads).isEmpty();
    }

    @Test
    void aClaimIsVoidOnceTheLogHasALaterChange() {
        Input claim = new Input.TakeOver(view(2).witness().pairingIndex(), Bytes.EMPTY, false);

        change(1, ConfigChange.Type.WITNESS, 78).deliverOnce();
        assertThat(view(2).mayClaim()).isFalse();
        assertThat(cluster.step(2, claim).events()).isEmpty();

        cluster.settle();
        assertThat(view(2).mayClaim()).isTrue();
        assertThat(cluster.step(2, claim).events()).isEmpty();
    }

    @Test
    void theAbsentMemberRejoinsFromASnapshotAndMayClaimTheNextPairing() {
        long first = view(1).witness().pairingIndex();
        cluster.crash(2);
        takeOver(1);
        cluster.propose(1, "alone")
                .compact(1, Long.MAX_VALUE)
                .settle()
                .restart(2)
                .run(5);
        assertThat(view(2).isAbsent()).isTrue();
        assertThat(view(2).witness().note()).isEqualTo(Bytes.of(9));

        change(1, ConfigChange.Type.REJOIN, 2).settle();

        assertThat(view(2).mayClaim()).isTrue();
        assertThat(view(2).witness().pairingIndex()).isGreaterThan(first);
    }

    @Test
    void aSoleVoterCampaignsOnlyAfterItsStartCheck() {
        takeOver(1);
        cluster.settle().crash(1).restart(1);
        cluster.step(1, new Input.StartChecked(view(1).witness().pairingIndex()));
        assertThat(cluster.run(50).leader()).isZero();

        cluster.step(1, new Input.StartChecked(view(1).witness().changeIndex()));

        assertThat(cluster.leader()).isEqualTo(1);
    }

    @Test
    void aRivalsSnapshotDoesNotReplaceTheSurvivorsLog() {
        takeOver(1);
        Message snapshot = new Message.InstallSnapshot(9, 2, 1, 99, 9, Membership.ofVoters(List.of(2L)));

        assertThat(cluster.step(1, new Input.Receive(snapshot)).events()).isEmpty();
    }

    @Test
    void neitherAThirdVoterNorItsRemovalIsAPairing() {
        cluster.change(1, ConfigChange.Type.ADD_LEARNER, 3).run(5);
        assertThat(view(2).mayClaim()).isTrue();
        assertThat(view(3).mayClaim()).isFalse();

        cluster.change(1, ConfigChange.Type.PROMOTE, 3).run(5);
        assertThat(view(2).mayClaim()).isFalse();

        cluster.change(1, ConfigChange.Type.REMOVE, 3).run(5);
        assertThat(view(2).isOneOfTwoVoters()).isTrue();
        assertThat(view(2).mayClaim()).isFalse();
    }

    @Test
    void aSyncWaitsForTheDiskAndKeepsTheBarrier() {
        cluster.step(2, Input.WriteBarrier.INSTANCE);
        cluster.holdWrites(2).step(2, new Input.Sync(5));
        assertThat(view(2).syncedToken()).isEmpty();

        cluster.releaseWrites(2);

        assertThat(view(2).syncedToken()).hasValue(5);
        assertThat(cluster.member(2).disk.replay().barrier()).isEqualTo(view(2).committed());
    }

    @Test
    void notesWaitForTheDiskAndOutliveTheirRecord() {
        cluster.holdWrites(2).step(2, new Input.Note(Bytes.utf8("noted")));
        assertThat(view(2).areNotesDurable()).isFalse();
        cluster.releaseWrites(2);
        assertThat(view(2).areNotesDurable()).isTrue();

        cluster.step(2, new Input.Compact(view(2).committed()));

        assertThat(cluster.member(2).disk.replay().notes()).isEqualTo(Bytes.utf8("noted"));
    }

    @Test
    void forcingEitherMemberDropsTheWitness() {
        takeOver(1);
        cluster.run(5);
        for (long id = 1; id <= 2; id++) {
            RaftLog log = cluster.member(id).disk.replay();

            ForceNewCluster.events(log, id, Bytes.EMPTY).forEach(log::apply);

            assertThat(log.membership()).isEqualTo(Membership.ofVoters(List.of(id)));
        }
    }
}
