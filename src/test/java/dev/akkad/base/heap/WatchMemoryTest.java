package dev.akkad.base.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WatchMemoryTest {
    private final HeapPlan plan = new HeapPlan(64 << 20);
    private final HeapPool pool = new HeapPool(plan);
    private final WatchMemory memory = pool.watches();
    private final Holder connection = pool.connect("client", "client:1");
    private final TestCall smallCall = TestCall.on(connection);
    private final TestCall largeCall = TestCall.on(connection);
    private final WatchMemory.Share small = memory.of(smallCall.reservation);
    private final WatchMemory.Share large = memory.of(largeCall.reservation);

    @Test
    void watchesAreRefusedAndTheLargestStreamGivesWayToTheData() {
        AtomicLong data = new AtomicLong();
        pool.followData(data::get, () -> 0);
        small.countWatcher(1, 1);
        while (large.hasRoomForWatcher()) {
            large.countWatcher(1, 1);
        }
        long limit = plan.maximumBytes(Budget.WATCHES, 0);
        assertThat(memory.heldBytes()).isBetween(limit - 1000, limit + 1000);
        pool.reclaimExcess();
        assertThat(largeCall.reclaimed).isNull();

        data.set(plan.limitBytes());
        pool.reclaimExcess();

        assertThat(largeCall.reclaimed).isNotNull();
        assertThat(smallCall.reclaimed).isNull();
        assertThat(small.hasRoomForWatcher()).isTrue();
    }

    @Test
    void aStreamThatAsksFasterThanItsSessionAnswersIsEnded() {
        small.countRequest(1);

        IntStream.range(0, 1_000_000).forEach(request -> large.countRequest(1));

        assertThat(largeCall.reclaimed).isNotNull();
        assertThat(smallCall.reclaimed).isNull();
    }

    @Test
    void aStreamIsNotStoppedByItsOwnSpans() {
        large.addEvents(plan.maximumBytes(Budget.EVENTS, 0) * 3 / 5);

        small.addSpans(10 * WatchMemory.QUEUED_BYTES_MIN);

        assertThat(small.isFull()).isFalse();
    }

    @Test
    void onlyAStreamThatHoldsMuchIsStoppedAndClosingItFreesAll() {
        large.addEvents(13 << 20);
        assertThat(large.hasRoomForFrames()).as("one is always admitted").isTrue();
        largeCall.reservation.add(Budget.WATCH_RESPONSES, 80 << 20);

        assertThat(List.of(large.isFull(), large.blocksOthers())).containsOnly(true);
        assertThat(List.of(small.isFull(), small.hasRoomForFrames(), small.blocksOthers(), memory.hasRoomForHistory()))
                .containsOnly(false);

        large.close();
        large.addEvents(-(13 << 20)); // its session ends later
        assertThat(pool.heldBytes(Budget.EVENTS)).isZero();
        largeCall.reservation.close();
        assertThat(memory.heldBytes()).isZero();
    }
}
