package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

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

    @ParameterizedTest
    @CsvSource({"10, 60", "256, 50", "512, 33", "100000, 25"})
    void aWorkingProcessHasRoomAndIsNeverCompacted(long usedMebibytes, int percent) {
        heap.used = usedMebibytes << 20;

        for (int i = 0; i < 20; i++) {
            rest(HeapSizing.CHECKS_UNTIL_COMPACTION - 1);
            work();
        }

        assertThat(heap.free).containsExactly(percent, percent + 10);
        assertThat(heap.isMarking).isFalse();
        assertThat(heap.compactions).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "1, 5", "2, 10", "3, 30", "5, 60", "90, 60"})
    void theRoomFollowsThePauses(int pausedPercent, int freePercent) {
        work(50);
        for (int i = 0; i < 30; i++) {
            work(pausedPercent);
        }

        assertThat(heap.free).containsExactly(freePercent, freePercent + 10);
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
