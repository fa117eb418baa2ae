package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.tools.follow.LockRule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class LockRuleTest {
    private static final long LOW = LockRule.REQUEST + 1;
    private static final long HIGH = LockRule.REQUEST + 2;
    private static final long CLIENTS = 0x694d_7a5c_1b2e_0f01L;

    @Test
    void aCommandWhoseClaimHasEndedDoesNotTakeAnothersForItsOwn() {
        assertThat(LockRule.next(List.of(HIGH), LOW, false)).isEqualTo(Step.WITHDRAW);
        assertThat(LockRule.next(List.of(HIGH), 0, false)).isEqualTo(Step.WAIT);
    }

    @Test
    void ofTwoClaimsTheHigherGivesWayBeforeTheLowerHolds() {
        assertThat(LockRule.next(List.of(LOW, HIGH), HIGH, false)).isEqualTo(Step.WITHDRAW);
        assertThat(LockRule.next(List.of(LOW, HIGH), LOW, false)).isEqualTo(Step.RENEW);
        assertThat(LockRule.next(List.of(LOW, CLIENTS), LOW, false)).isEqualTo(Step.HOLD);
    }

    @Test
    void onlyACutOverHasTheLockWhileItIsRequested() {
        assertThat(LockRule.next(List.of(LockRule.REQUEST, LOW), LOW, false)).isEqualTo(Step.WITHDRAW);
        assertThat(LockRule.next(List.of(LockRule.REQUEST), 0, false)).isEqualTo(Step.WAIT);
        assertThat(LockRule.next(List.of(LockRule.REQUEST, LOW), 0, true)).isEqualTo(Step.WAIT);
        assertThat(LockRule.next(List.of(LockRule.REQUEST), 0, true)).isEqualTo(Step.CLAIM);
        assertThat(LockRule.next(List.of(LockRule.REQUEST, LOW), LOW, true)).isEqualTo(Step.HOLD);
    }

    @Test
    void claimsAreDistinctAndNeverCopiedAsAClientsLease() {
        SplittableRandom random = new SplittableRandom(1);
        List<Long> leases = new ArrayList<>(List.of(CLIENTS, LockRule.REQUEST));
        for (int i = 0; i < 100; i++) {
            leases.add(LockRule.newClaim(random));
        }

        assertThat(leases).doesNotHaveDuplicates();
        assertThat(EtcdLeases.withoutLocks(leases)).containsExactly(CLIENTS);
    }
}
