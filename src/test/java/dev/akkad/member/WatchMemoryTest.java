package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.mvcc.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class WatchMemoryTest {
    private final AtomicLong working = new AtomicLong(1_000_000);
    private final WatchMemory memory = new WatchMemory(working::get);
    private final List<String> evicted = new ArrayList<>();
    private final WatchMemory.Share small = memory.open(() -> evicted.add("small"));
    private final WatchMemory.Share large = memory.open(() -> evicted.add("large"));

    @Test
    void watchesAreRefusedAndTheLargestStreamGivesWayToTheData() {
        while (large.hasRoomForWatcher()) {
            large.countWatcher(KeyRange.single(Bytes.utf8("k")), 1);
        }
        assertThat(memory.heldBytes()).isBetween(400_000L, 401_000L);
        assertThat(memory.evictExcess()).isZero();

        working.set(700_000);
        memory.evictExcess();

        assertThat(evicted).containsExactly("large");
        assertThat(small.hasRoomForWatcher()).isTrue();
    }

    @Test
    void onlyAStreamThatHoldsMuchIsStoppedAndClosingItFreesAll() {
        large.addEvents(300_000);
        assertThat(large.takeFrame(2_000_000)).as("one is always admitted").isTrue();

        assertThat(List.of(large.isFull(), large.blocksOthers())).containsOnly(true);
        assertThat(List.of(small.isFull(), small.takeFrame(1), small.blocksOthers(), memory.hasRoomForHistory()))
                .containsOnly(false);

        large.close();
        large.addEvents(-300_000); // its session ends later
        small.close();
        assertThat(memory.heldBytes()).isZero();
    }
}
