package dev.akkad.base.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.heap.Reservation.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gives way when a budget is full. */
final class ReclaimerTest {
    private static final long MIB = 1 << 20;
    private static final long STREAM = WatchMemory.STREAM_BYTES;

    private final HeapPlan plan = new HeapPlan(64 * MIB);
    private final HeapPool pool = new HeapPool(plan);
    private final AtomicLong dataBytes = new AtomicLong();
    private final Holder leak = pool.connect("10.0.0.7", "10.0.0.7:1");
    private final Holder other = pool.connect("10.0.0.8", "10.0.0.8:1");

    ReclaimerTest() {
        pool.followData(dataBytes::get, () -> 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.7", "10.0.0.8"})
    void aLeakOnOneConnectionGivesWayToAnother(String client) {
        int leaked = TestCall.fill(leak, Budget.WATCHES, STREAM);

        Holder second = pool.connect(client, client + ":2");
        int opened = TestCall.fill(second, Budget.WATCHES, STREAM);
        assertThat(opened * STREAM).as("in one second").isLessThan(plan.poolBytes(0) / 10);
        for (int i = 0; i < 10; i++) {
            pool.onSecond();
            opened += TestCall.fill(second, Budget.WATCHES, STREAM);
        }

        assertThat(opened).as("until it holds half as much as the leak").isBetween(leaked * 3 / 10, leaked * 4 / 10);
        assertThat(TestCall.fill(leak, Budget.WATCHES, STREAM)).isZero();
        assertThat(pool.heldBytes(Budget.WATCHES))
                .isLessThanOrEqualTo(pool.limitBytes(Budget.WATCHES) + pool.headroomBytes(Budget.WATCHES));
    }

    @ParameterizedTest
    @EnumSource(names = {"CALLS", "KEEP_ALIVES", "DELETES", "LOGINS", "WAITERS", "WATCHES", "RESPONSES", "SNAPSHOTS"})
    void aLeakOfConnectionsGivesWayInEveryBudget(Budget budget) {
        for (int i = 0; TestCall.fill(pool.connect("10.0.0.7", ":" + i), Budget.CONNECTIONS, 3 * MIB / 2) > 0; i++) {
            assertThat(i).isLessThan(100);
        }

        assertThat(TestCall.on(other).reservation.take(budget, 4 * MIB)).isTrue();
    }

    @Test
    void theHeadroomIsUsedBeforeAnyoneIsInterrupted() {
        TestCall.fill(leak, Budget.WATCHES, STREAM);

        assertThat(TestCall.on(other).reservation.take(Budget.WATCHES, STREAM)).isTrue();

        assertThat(pool.reclaims(Budget.WATCHES)).isZero();
    }

    @Test
    void aCrowdOfEqualClientsDisplacesNobody() {
        int admitted = 0;
        for (int i = 0; i < 5000; i++) {
            admitted += TestCall.on(pool.connect("c" + i, ":1")).reservation.take(Budget.WATCHES, 2 * STREAM) ? 1 : 0;
        }

        assertThat(pool.reclaims(Budget.WATCHES)).isZero();
        assertThat(pool.refusals(Budget.WATCHES)).isPositive().isEqualTo(5000 - admitted);
    }

    @Test
    void theLongestStallGoesFirstAndADownloadThatAdvancesStays() {
        TestCall slow = download(leak);
        TestCall older = download(leak);
        pass(2, slow);
        TestCall newer = download(leak);
        assertThat(TestCall.on(other).reservation.take(Budget.RESPONSES, 6 * MIB))
                .isFalse();

        pass(Reservation.STALL_SECONDS + 1, slow);

        assertThat(TestCall.on(other).reservation.take(Budget.RESPONSES, 6 * MIB))
                .isTrue();
        assertThat(older.reclaimed).isEqualTo(Reason.STALLED);
        assertThat(List.of(slow, newer)).allMatch(call -> call.reclaimed == null);
    }

    @Test
    void aLeakDoesNotGrowAtTheCostOfAClientThatHasOnlyPaused() {
        TestCall paused = TestCall.on(other);
        paused.progress = 0;
        paused.reservation.add(Budget.WATCHES, MIB);
        IntStream.range(0, Reservation.STALL_SECONDS_MAX).forEach(second -> other.onSecond());

        TestCall.fill(leak, Budget.WATCHES, STREAM);
        assertThat(paused.reclaimed).isNull();

        other.onSecond();
        pool.onSecond();
        TestCall.fill(leak, Budget.WATCHES, STREAM);
        assertThat(paused.reclaimed).isEqualTo(Reason.STALLED);
    }

    @Test
    void aClientThatReadsAgainIsNoLongerStalled() {
        List<TestCall> downloads = List.of(download(leak), download(leak), download(leak));
        pass(Reservation.STALL_SECONDS + 1);

        pass(1, downloads.toArray(TestCall[]::new));

        assertThat(TestCall.on(other).reservation.take(Budget.RESPONSES, 6 * MIB))
                .isFalse();
        assertThat(downloads).allMatch(call -> call.reclaimed == null);
    }

    @Test
    void nothingIsReclaimedForARequestThatCanNeverFit() {
        TestCall stalled = download(leak);
        pass(Reservation.STALL_SECONDS + 1);

        assertThat(TestCall.on(other).reservation.take(Budget.RESPONSES, 40 * MIB))
                .isFalse();

        assertThat(stalled.reclaimed).isNull();
    }

    @Test
    void aBurstOfWritesInterruptsNoWatcher() {
        TestCall.fill(leak, Budget.WATCHES, STREAM);
        pool.followLog(() -> 20 * MIB);

        TestCall.fill(other, Budget.WATCHES, STREAM);
        pool.onSecond();

        assertThat(pool.reclaims(Budget.WATCHES)).isZero();
    }

    @Test
    void whenTheDataGrowTheClientThatHoldsMostGivesWay() {
        TestCall small = TestCall.on(other);
        small.reservation.add(Budget.WATCHES, STREAM);
        TestCall.fill(leak, Budget.WATCHES, STREAM);
        TestCall.fill(leak, Budget.KEEP_ALIVES, STREAM);
        pool.reclaimExcess();
        assertThat(pool.reclaims(Budget.WATCHES)).isZero();

        dataBytes.set(plan.limitBytes());
        pool.reclaimExcess();

        assertThat(pool.heldBytes(Budget.WATCHES) + pool.heldBytes(Budget.KEEP_ALIVES))
                .isBetween(plan.poolBytes(dataBytes.get()) / 2, plan.poolBytes(dataBytes.get()));
        assertThat(small.reclaimed).isNull();
    }

    @Test
    void downloadsThatPinMoreThanThePoolAreEndedEvenIfTheyAdvance() {
        List<TestCall> downloads = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            downloads.add(TestCall.on(leak));
            downloads.get(i).isInterruptible = false;
            downloads.get(i).reservation.add(Budget.SNAPSHOTS, (12 - i) * MIB);
        }

        pool.reclaimExcess();

        assertThat(downloads.stream().map(call -> call.reclaimed))
                .containsExactly(Reason.HOLDS_MOST, Reason.HOLDS_MOST, null, null);
    }

    @Test
    void aDownloadThatPinsLittleOutlastsTheSmallClientsThatFillThePool() {
        TestCall backup = TestCall.on(leak);
        backup.isInterruptible = false;
        backup.reservation.add(Budget.SNAPSHOTS, 2 * MIB);
        for (int i = 0; i < 40; i++) {
            TestCall.on(pool.connect("10.0.1." + i, "10.0.1." + i + ":1"))
                    .reservation
                    .add(Budget.WAITERS, MIB);
        }

        pool.reclaimExcess();

        assertThat(pool.heldBytes(Budget.WAITERS)).isLessThan(plan.poolBytes(0));
        assertThat(backup.reclaimed).isNull();
    }

    @Test
    void aClosedConnectionReturnsAllAndTakesNothingMore() {
        TestCall call = download(leak);
        TestCall.fill(leak, Budget.WATCHES, STREAM);

        leak.close();
        call.reservation.add(Budget.RESPONSES, -MIB);

        assertThat(TestCall.on(leak).reservation.take(Budget.CALLS, 1)).isFalse();
        assertThat(Budget.ALL).allMatch(budget -> pool.heldBytes(budget) == 0);
        assertThat(leak.reservationCount()).isZero();
    }

    @Test
    void aFullBudgetIsNamedWithItsHolder() {
        TestCall.on(other).reservation.add(Budget.WATCHES, MIB);
        assertThat(pool.fullBudget()).isEmpty();

        TestCall.fill(leak, Budget.WATCHES, STREAM);

        assertThat(pool.fullBudget()).contains(Budget.WATCHES);
        assertThat(pool.describe(Budget.WATCHES))
                .startsWith("watches take ")
                .contains("The client 10.0.0.7 holds the most", "10.0.0.7:1");
    }

    private static TestCall download(Holder connection) {
        TestCall call = TestCall.on(connection);
        call.isInterruptible = false;
        call.progress = 0;
        assertThat(call.reservation.take(Budget.RESPONSES, 6 * MIB)).isTrue();
        return call;
    }

    private void pass(int seconds, TestCall... advancing) {
        IntStream.range(0, seconds).forEach(second -> {
            List.of(advancing).forEach(call -> call.progress++);
            leak.onSecond();
            pool.onSecond();
        });
    }
}
