package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapSizingTest {
    private final FakeHeap heap = new FakeHeap();
    private final HeapSizing sizing = new HeapSizing(heap);
    private Duration total = Duration.ZERO;

    private static final class FakeHeap implements HeapSizing.Heap {
        long used = 40 << 20;
        long committed;
        long surviving;
        Duration paused = Duration.ZERO;
        List<Integer> free = List.of();
        boolean isMarking;
        double machineLoad;
        int compactions;

        @Override
        public void keepFree(int percentMin, int percentMax) {
            free = List.of(percentMin, percentMax);
        }

        @Override
        public void markPeriodically(boolean isOn) {
            isMarking = isOn;
        }

        @Override
        public long usedBytes() {
            return used;
        }

        @Override
        public long committedBytes() {
            return committed;
        }

        @Override
        public long survivingBytes() {
            return surviving;
        }

        @Override
        public Duration pauseTime() {
            return paused;
        }

        @Override
        public double machineLoad() {
            return machineLoad;
        }

        @Override
        public void compact() {
            compactions++;
        }
    }

    private void work() {
        work(20);
    }

    private void work(int pausedPercent) {
        heap.paused =
                heap.paused.plus(HeapSizing.INTERVAL.multipliedBy(pausedPercent).dividedBy(100));
        total = total.plus(HeapSizing.WORK_MIN);
        sizing.check(total);
    }

    private void rest(int checks) {
        for (int i = 0; i < checks; i++) {
            total = total.plus(HeapSizing.WORK_MIN.minusMillis(1));
            sizing.check(total);
        }
    }

    @Test
    void aWorkingProcessHasRoomAndIsNeverCompacted() {

        for (int i = 0; i < 20; i++) {
            rest(HeapSizing.CHECKS_UNTIL_COMPACTION - 1);
            work();
        }

        assertThat(heap.free).containsExactly(HeapSizing.GROWING_FREE_PERCENT, 100);
        assertThat(heap.isMarking).isFalse();
        assertThat(heap.compactions).isZero();
    }

    @ParameterizedTest
    @CsvSource({"40, 0, 80", "40, 3, 125", "40, 90, 296", "200, 90, 456", "600, 0, 1200", "600, 90, 1200"})
    void theHeapFollowsWhatIsAliveAndThePausesButNotTheGarbage(long live, int pausedPercent, long expected) {
        for (long initial : new long[] {2 * live - 20, 4_000}) {
            heap.committed = initial << 20;
            for (int i = 0; i < 100; i++) {
                heap.used = heap.committed * 3 / 4;
                // Most checks come after a marking, before its garbage is collected.
                heap.surviving = i % HeapSizing.SURVIVAL_CHECKS == 0 ? live << 20 : heap.used;
                work(pausedPercent);
                resizeAsG1Does();
            }

            assertThat(heap.committed >> 20).isCloseTo(expected, withinPercentage(15));
        }
    }

    private void resizeAsG1Does() {
        double least = heap.used / (1 - heap.free.get(0) / 100.0);
        double most = heap.used / (1 - heap.free.get(1) / 100.0);
        heap.committed = (long) Math.max(least, Math.min(most, (double) heap.committed));
    }

    @Test
    void aHeapThatHasJustBeenFilledIsNotShrunk() {
        work(0);
        heap.surviving = 500 << 20;
        heap.committed = 2 * heap.surviving;
        for (int i = 0; i < 20; i++) {
            work(0);

            assertThat(heap.free).containsExactly(0, 100);
        }
    }

    @Test
    void aHeapThatWasTooLargeBeforeARestIsNotShrunkByTheNextFill() {
        heap.committed = 10 * heap.used;
        for (int i = 0; i < 20; i++) {
            work(0);
        }
        assertThat(heap.free).containsExactly(0, HeapSizing.SHRINKING_FREE_PERCENT);
        rest(100);

        work(0);

        assertThat(heap.free).containsExactly(0, 100);
    }

    @Test
    void beforeTheFirstMarkingAllThatIsUsedCountsAsAlive() {
        heap.committed = 2 * heap.used;
        work(0);

        assertThat(heap.free).containsExactly(0, 100);
    }

    @Test
    void aRestingProcessReturnsItsMemoryOnceAfterEachBurst() {
        for (int burst = 1; burst <= 2; burst++) {
            work();
            rest(HeapSizing.CHECKS_UNTIL_MARKING);
            assertThat(heap.isMarking).isTrue();

            rest(100);

            assertThat(heap.free).containsExactly(5, 10);
            assertThat(heap.isMarking).isFalse();
            assertThat(heap.compactions).isEqualTo(burst);
        }
    }

    @Test
    void aHeapThatGrowsWithoutWorkIsReturnedAgain() {
        rest(100);

        heap.committed += HeapSizing.GROWTH_BYTES;
        rest(100);

        assertThat(heap.compactions).isEqualTo(2);
    }

    @Test
    void aStarvedProcessIsCompactedOnlyOnceTheMachineHasTime() {
        heap.machineLoad = 1;
        rest(100);
        assertThat(heap.compactions).isZero();

        heap.machineLoad = HeapSizing.MACHINE_LOAD_MAX;
        rest(100);

        assertThat(heap.compactions).isOne();
    }

    @Test
    void workCancelsACompactionThatWaits() {
        heap.machineLoad = 1;
        rest(100);

        heap.machineLoad = 0;
        work();

        assertThat(heap.compactions).isZero();
    }

    @Test
    void aLargeHeapIsOnlyMarked() {
        heap.used = HeapSizing.COMPACTED_BYTES_MAX + 1;

        rest(100);

        assertThat(heap.free).containsExactly(5, 10);
        assertThat(heap.compactions).isZero();
    }
}
