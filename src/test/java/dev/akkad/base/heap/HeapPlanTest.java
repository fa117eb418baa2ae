package dev.akkad.base.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The parts of the heap fit together, for every size of heap and of data. */
final class HeapPlanTest {
    private static final long MIB = 1 << 20;
    private static final List<Budget> OF_CLIENTS =
            Budget.ALL.stream().filter(budget -> budget != Budget.LOG).toList();

    private record State(HeapPlan plan, long dataBytes) {
        HeapPool pool() {
            HeapPool pool = new HeapPool(plan);
            pool.followData(() -> dataBytes, () -> 0);
            return pool;
        }
    }

    static Stream<State> states() {
        return LongStream.of(64, 65, 96, 128, 200, 255, 256, 257, 512, 1024, 2048, 8192, 65_536)
                .mapToObj(mebibytes -> new HeapPlan(mebibytes * MIB))
                .flatMap(plan -> LongStream.of(
                                0,
                                plan.limitBytes() / 2,
                                plan.limitBytes(),
                                plan.limitBytes() + plan.reserveBytes(),
                                plan.limitBytes() + plan.standbyReserveBytes())
                        .mapToObj(dataBytes -> new State(plan, dataBytes)));
    }

    @ParameterizedTest
    @MethodSource("states")
    void allBudgetsAtOnceLeaveTheProgramAndTheCollectorTheirRoom(State state) {
        Random random = new Random(state.plan.heapBytes() + state.dataBytes);
        for (int round = 0; round < 5; round++) {
            HeapPool pool = state.pool();
            List<Budget> order = new ArrayList<>(OF_CLIENTS);
            Collections.shuffle(order, random);

            for (Budget budget : order) {
                assertThat(fill(pool, budget))
                        .as("%s after %s", budget, order)
                        .isGreaterThanOrEqualTo(state.plan.minimumBytes(budget, state.dataBytes));
            }

            long held = OF_CLIENTS.stream().mapToLong(pool::heldBytes).sum()
                    + state.plan.minimumBytes(Budget.LOG, state.dataBytes);
            long program = 16 * MIB + Math.min(32 * MIB, state.plan.heapBytes() / 16);
            long free = state.plan.heapBytes() - program - state.dataBytes - held;
            assertThat(held).isLessThanOrEqualTo(state.plan.poolBytes(state.dataBytes));
            assertThat(free).isGreaterThanOrEqualTo(held / 3);
        }
    }

    /** Takes all that the budget gives, with its headroom. */
    private static long fill(HeapPool pool, Budget budget) {
        for (long step = Long.highestOneBit(pool.plan().heapBytes()); step > 0; step /= 2) {
            if (pool.hasRoom(budget, step)) {
                pool.add(budget, step);
            }
        }
        return pool.heldBytes(budget);
    }

    /** The right sides are the limits of release 0.2.0. */
    @ParameterizedTest
    @MethodSource("states")
    void eachLoadAloneGetsWhatItGotBeforeThereWasAPool(State state) {
        long heap = state.plan.heapBytes();
        long working = state.plan.workingBytes(state.dataBytes);
        long full = Math.max(256 * MIB, heap);
        double share = (double) working / (double) new HeapPlan(full).workingBytes(0);
        HeapPool pool = state.pool();
        long usualLog = pool.scaled(state.plan.logBytes());
        pool.followLog(() -> usualLog);

        reaches(pool, Budget.RESPONSES, (double) Math.min(heap / 5 * 2, working / 2));
        reaches(pool, Budget.WATCHES, 0.45 * (double) working);
        reaches(pool, Budget.EVENTS, 0.25 * (double) working);
        reaches(pool, Budget.WATCH_RESPONSES, 0.15 * (double) working);
        reaches(pool, Budget.ARRIVING, (double) full / 3 * Math.pow(share, 1.5));
        reaches(pool, Budget.WRITES, Math.max(2.0 * MIB, (double) full / 2 * share * share));
        assertThat(usualLog).isEqualTo(Math.round((double) full / 16 * share * Math.sqrt(share)));
    }

    private static void reaches(HeapPool pool, Budget budget, double bytes) {
        // Percentages are taken in whole hundreds of bytes.
        assertThat((double) pool.limitBytes(budget) + 100).as("%s", budget).isGreaterThanOrEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"64, 17, 3", "256, 125, 25", "1024, 576, 115", "2048, 1190, 238"})
    void theLimitAndTheReserveAreThoseOfTheManual(long heap, long limit, long reserve) {
        HeapPlan plan = new HeapPlan(heap * MIB);

        assertThat(mebibytes(plan.limitBytes(), plan.reserveBytes())).containsExactly(limit, reserve);
    }

    @Test
    void theWorkedExampleIsTrue() {
        HeapPlan plan = new HeapPlan(256 * MIB);

        assertThat(column(plan, 0)).containsExactly(56L, 19L, 149L, 101L, 102L);
        assertThat(column(plan, plan.limitBytes())).containsExactly(25L, 19L, 56L, 45L, 50L);
        assertThat(column(plan, plan.limitBytes() + plan.reserveBytes())).containsExactly(19L, 19L, 37L, 33L, 37L);
    }

    private static List<Long> column(HeapPlan plan, long data) {
        return mebibytes(
                plan.workingBytes(data) - plan.poolBytes(data),
                plan.poolBytes(data) - plan.sharedBytes(data),
                plan.sharedBytes(data),
                plan.maximumBytes(Budget.WATCHES, data),
                plan.maximumBytes(Budget.RESPONSES, data));
    }

    private static List<Long> mebibytes(long... bytes) {
        return LongStream.of(bytes).map(each -> (each + MIB / 2) / MIB).boxed().toList();
    }
}
