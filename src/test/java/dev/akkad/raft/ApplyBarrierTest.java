package dev.akkad.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a restarted member can tell, from its journal alone, about the entries that it had applied. */
final class ApplyBarrierTest {
    private static final long A = 2;
    private static final long B = 3;

    /** The index of "a" is {@link #A}, after the leader's no-op. */
    private final Cluster cluster = Cluster.of(3).elect(1).propose(1, "a").settle();

    @Test
    void withoutABarrierAnyEntryMayHaveBeenApplied() {
        cluster.isolate(1).propose(1, "b").crash(1).restart(1);

        assertThat(cluster.raft(1).recoveryIndex()).isEqualTo(B);
    }

    @Test
    void theOnlyVoterRecoversWithoutAWrite() {
        Cluster alone = Cluster.of(1).elect(1).propose(1, "a").crash(1).restart(1);

        assertThat(alone.raft(1).committed()).isEqualTo(A);
    }

    @Test
    void aVoterThatWasAboutToAddAnotherDoesNotCommitAlone() {
        Cluster alone = Cluster.of(1)
                .elect(1)
                .isolate(1)
                .change(1, ConfigChange.Type.ADD_VOTER, 2)
                .isolate(2);
        alone.propose(1, "b").crash(1).restart(1);

        assertThat(alone.raft(1).committed()).isLessThan(alone.raft(1).lastIndex());
    }

    @Test
    void aMemberWithABarrierRecoversWithoutALeader() {
        cluster.isolate(1).propose(1, "b").step(1, Input.WriteBarrier.INSTANCE);
        cluster.crash(1).restart(1);

        assertThat(cluster.raft(1).recoveryIndex()).isEqualTo(A);
        assertThat(cluster.raft(1).committed()).isEqualTo(A);
    }

    @Test
    void entriesThatALeaderReplacesWereNeverApplied() {
        cluster.isolate(1)
                .propose(1, "b", "c", "d")
                .crash(1)
                .settle()
                .run(60)
                .heal()
                .restart(1)
                .run(5);

        assertThat(cluster.raft(1).recoveryIndex()).isEqualTo(A);
    }

    @Test
    void aMemberThatHasNotRecoveredWritesNoBarrier() {
        cluster.isolate(2).crash(2).restart(2);

        assertThat(cluster.step(2, Input.WriteBarrier.INSTANCE).events()).isEmpty();
    }

    @Test
    void nothingBeyondABarrierIsAppliedUntilItIsDurablyLifted() {
        cluster.propose(1, "b").deliverOnce().step(2, Input.WriteBarrier.INSTANCE);

        cluster.holdWrites(2).settle();
        assertThat(cluster.raft(2).committed()).isEqualTo(B);
        assertThat(cluster.applied(2)).containsExactly("a");

        cluster.releaseWrites(2);
        assertThat(cluster.applied(2)).containsExactly("a", "b");
    }
}
