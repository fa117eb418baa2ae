package dev.akkad.machine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseClockTest {
    private static final long EXTENSION_MILLIS = 1_000;

    private final LeaseClock clock = new LeaseClock();

    private static Lease lease(long id, long ttlSeconds) {
        return new Lease(id, ttlSeconds, 0);
    }

    private List<Long> expired(long nowMillis, int max) {
        return clock.expired(nowMillis, max, id -> false);
    }

    @Test
    void nothingExpiresOnAFollower() {
        clock.granted(lease(1, 2), 0);
        assertThat(expired(1_000_000, 10)).isEmpty();
        assertThat(clock.remainingSeconds(1, 1_000_000)).isEqualTo(2);
        assertThat(clock.nextDueMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aNewLeaderArmsEveryLeaseWithItsWholeTtlAndTheExtension() {
        clock.granted(lease(1, 2), 0);
        clock.promote(10_000, EXTENSION_MILLIS);
        assertThat(expired(12_999, 10)).isEmpty();
        assertThat(expired(13_000, 10)).containsExactly(1L);
    }

    /** A new clock is given the leases that the previous one had already reported as expired. */
    @Test
    void previouslyExpiredLeasesAreReportedNextAndNotRenewed() {
        clock.granted(lease(1, 10), 0);
        clock.granted(lease(2, 10), 0);
        clock.promote(0, EXTENSION_MILLIS);

        clock.runOut(List.of(1L, 3L), 5);

        assertThat(clock.renew(1, 5)).isEqualTo(LeaseClock.RAN_OUT);
        assertThat(clock.renew(2, 5)).isEqualTo(10);
        assertThat(expired(5, 10)).containsExactly(1L);
    }

    /** It came from an etcd snapshot, and no renewal clears it. */
    @Test
    void aCheckpointDoesNotShortenWhatIsLeft() {
        clock.granted(new Lease(1, 100, 5), 0);
        clock.promote(0, EXTENSION_MILLIS);
        assertThat(clock.remainingSeconds(1, 0)).isEqualTo(101);
    }

    @Test
    void aRenewalRestartsTheTtl() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 10), 0);
        assertThat(clock.renew(1, 9_999)).isEqualTo(10);
        assertThat(expired(19_998, 10)).isEmpty();
        assertThat(expired(19_999, 10)).containsExactly(1L);
    }

    @Test
    void aRenewalMayMoveTheExpiryEarlier() {
        clock.granted(lease(1, 10), 0);
        clock.promote(0, 60_000);
        assertThat(clock.renew(1, 0)).isEqualTo(10);
        assertThat(expired(10_000, 10)).containsExactly(1L);
        assertThat(expired(10_001, 10)).isEmpty();
    }

    @Test
    void expiredAndUnknownLeasesCannotBeRenewed() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 2), 0);
        assertThat(clock.renew(1, 2_000)).isEqualTo(LeaseClock.RAN_OUT);
        assertThat(clock.renew(2, 0)).isEqualTo(LeaseClock.UNKNOWN);
        clock.revoked(1);
        assertThat(clock.renew(1, 2_000)).isEqualTo(LeaseClock.UNKNOWN);
        assertThat(clock.remainingSeconds(1, 0)).isEqualTo(-1);
    }

    @Test
    void anExpiredLeaseIsReportedAgainUntilItIsRevoked() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 2), 0);
        assertThat(expired(2_000, 10)).containsExactly(1L);
        assertThat(expired(2_500, 10)).isEmpty();
        assertThat(expired(2_000 + LeaseClock.RETRY_MILLIS, 10)).containsExactly(1L);
        clock.revoked(1);
        assertThat(expired(100_000, 10)).isEmpty();
        assertThat(clock.nextDueMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void expiredLeasesAreReportedInBoundedBatches() {
        clock.promote(0, EXTENSION_MILLIS);
        for (long id = 1; id <= 5; id++) {
            clock.granted(lease(id, 10 - id), 0);
        }
        assertThat(expired(20_000, 3)).containsExactly(5L, 4L, 3L);
        assertThat(expired(20_000, 3)).containsExactly(2L, 1L);
    }

    @Test
    void aGrantUnderARevokedIdIsANewLease() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 2), 0);
        clock.revoked(1);
        clock.granted(lease(1, 30), 1_000);
        assertThat(expired(2_000, 10)).isEmpty();
        assertThat(expired(31_000, 10)).containsExactly(1L);
    }

    @Test
    void remainingTimeIsWholeSecondsAndNeverNegative() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 10), 0);
        assertThat(clock.remainingSeconds(1, 1)).isEqualTo(9);
        assertThat(clock.remainingSeconds(1, 50_000)).isZero();
    }

    @Test
    void demotionStopsEverything() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 2), 0);
        clock.demote();
        assertThat(expired(100_000, 10)).isEmpty();
        clock.promote(100_000, EXTENSION_MILLIS);
        assertThat(expired(103_000, 10)).containsExactly(1L);
    }

    @Test
    void leasesAreListedByRemainingTime() {
        clock.promote(0, EXTENSION_MILLIS);
        clock.granted(lease(1, 30), 0);
        clock.granted(lease(2, 10), 0);
        clock.granted(lease(3, 20), 0);
        clock.renew(2, 9_000);
        assertThat(clock.byExpiry()).containsExactly(2L, 3L, 1L);
        clock.renew(2, 18_000);
        assertThat(clock.byExpiry()).containsExactly(3L, 2L, 1L);
        assertThat(clock.byExpiry(2)).containsExactly(3L, 2L);
    }

    @Test
    void manySimultaneousExpiriesAreSpreadOut() {
        int count = 5_000;
        for (long id = 1; id <= count; id++) {
            clock.granted(lease(id, 60), 0);
        }
        clock.promote(0, EXTENSION_MILLIS);
        List<Integer> perSecond = new ArrayList<>();
        int named = 0;
        for (long second = 61; named < count; second++) {
            List<Long> now = expired(second * 1_000, count);
            now.forEach(clock::revoked);
            named += now.size();
            perSecond.add(now.size());
            assertThat(second).isLessThan(61 + 10);
        }
        assertThat(perSecond).allMatch(n -> n <= LeaseClock.EXPIRIES_PER_SECOND);
    }

    @Test
    void aThousandSimultaneousExpiriesAreNotSpreadOut() {
        for (long id = 1; id <= LeaseClock.BURST; id++) {
            clock.granted(lease(id, 60), 0);
        }
        clock.promote(0, 0);
        assertThat(expired(60_000, 2_000)).hasSize(LeaseClock.BURST);
    }

    @Test
    void revokedLeasesDoNotStayQueuedForTheirTtl() {
        LeaseClock leader = new LeaseClock();
        leader.promote(0, 0);

        for (long id = 1; id <= LeaseClock.BURST + 1; id++) {
            leader.granted(new Lease(id, 3600, 0), 0);
            leader.revoked(id);
        }

        assertThat(leader.nextDueMillis()).isEqualTo(Long.MAX_VALUE);
    }
}
