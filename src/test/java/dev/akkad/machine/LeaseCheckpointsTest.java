package dev.akkad.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.lease.Checkpoint;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LeaseCheckpointsTest {
    private static final long LEASE = -7;

    private final MachineKit kit = new MachineKit();

    @BeforeEach
    void grant() {
        kit.done(new Request.LeaseGrant(LEASE, 60));
    }

    private Request checkpoint(long seconds) {
        return new Request.LeaseCheckpoint(kit.machine.appliedIndex(), List.of(new Checkpoint(LEASE, seconds)));
    }

    private Map<Long, Long> elect(long term) {
        kit.machine.skip(kit.machine.appliedIndex() + 1, term);
        kit.machine.applied();
        return kit.machine.inheritedCheckpoints(term);
    }

    @Test
    void aCheckpointSurvivesARestartAndCountsForOneTerm() {
        kit.done(checkpoint(20));
        kit.done(MachineKit.put("a", "1"));
        kit.restart();
        assertThat(elect(4)).isEqualTo(Map.of(LEASE, 20L));
        assertThat(kit.machine.inheritedCheckpoints(5)).isEmpty();
        assertThat(elect(5)).isEmpty();
        kit.store.scan(Bucket.META, (key, value) -> {
            assertThat(LeaseCheckpoints.isRecord(key)).isFalse();
            return true;
        });
    }

    @Test
    void aCheckpointChangesNoHash() {
        int hash = kit.hash();
        long state = kit.machine.stateHash().hash();
        kit.done(checkpoint(20));
        assertThat(kit.hash()).isEqualTo(hash);
        assertThat(kit.machine.stateHash().hash()).isEqualTo(state);
    }

    @Test
    void aCheckpointInFlightDoesNotShortenANewLeaseWithTheSameId() {
        kit.done(checkpoint(30));
        Request late = checkpoint(20);
        kit.done(new Request.LeaseRevoke(LEASE));
        kit.done(new Request.LeaseGrant(LEASE, 60));
        kit.done(late);
        assertThat(elect(2)).isEmpty();
    }

    @Test
    void aCheckpointOvertakenByItsClearingIsIgnored() {
        Request late = checkpoint(20);
        kit.done(checkpoint(0));
        kit.done(late);
        assertThat(elect(2)).isEmpty();
    }

    @Test
    void aCheckpointOfAFormerLeaderIsRefused() {
        Request late = checkpoint(20);
        elect(2);
        assertThat(kit.machine.apply(3, 2, late).outcome()).isEqualTo(new Outcome.Refused(EtcdError.LEADER_CHANGED));
        assertThat(elect(3)).isEmpty();
    }

    @Test
    void checkpointsAreDroppedOnceTheFirstReleaseHasAppliedAnEntry() {
        kit.done(checkpoint(20));
        kit.store.applied(kit.store.appliedIndex() + 1, 1);
        kit.restart();
        kit.done(new Request.LeaseGrant(8, 60));
        kit.done(new Request.LeaseCheckpoint(kit.machine.appliedIndex(), List.of(new Checkpoint(8, 5))));
        kit.restart();
        assertThat(elect(2)).isEqualTo(Map.of(8L, 5L));
    }

    @Test
    void aRemainingTimeImportedFromEtcdIsNoCheckpoint() {
        Lease imported = new Lease(8, 3600, 600);
        kit.store.put(Bucket.LEASE, imported.key(), imported.encode());
        kit.machine.applied();
        kit.restart();
        assertThat(elect(2)).isEmpty();
    }
}
