package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HeldEventsTest {
    private static final int VALUE_BYTES = 8 << 20;

    private final WatchMemory memory = new HeapPool(new HeapPlan(64 << 20)).watches();
    private final WatchMemory.Share share = memory.of(Reservation.unlimited());
    private final HeldEvents one = new HeldEvents(share);
    private final HeldEvents other = new HeldEvents(memory.of(Reservation.unlimited()));

    private static WatchEvent event(byte[] value) {
        KeyValue kv = new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.wrap(value), 0);
        return new WatchEvent(new Event(Event.Type.PUT, kv, new Revision(2, 0)), null);
    }

    @Test
    void anEventCountsOnceUntilItsLastHolderLetsGo() {
        WatchEvent event = event(new byte[VALUE_BYTES]);
        List<WatchEvent> first = List.of(event);
        List<WatchEvent> second = List.of(event);
        one.hold(first);
        one.hold(first);
        other.hold(second);
        assertThat(memory.heldBytes()).isBetween((long) VALUE_BYTES, VALUE_BYTES + 1_000L);
        assertThat(share.isFull()).isTrue();

        one.release(first);
        one.release(first);
        assertThat(memory.heldBytes()).isGreaterThan(VALUE_BYTES);
        assertThat(share.isFull()).isFalse();

        other.release(second);
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void aStreamThatEndsLeavesNothingCounted() {
        List<WatchEvent> events = List.of(event(new byte[VALUE_BYTES]));
        one.hold(events);

        share.close();
        one.close();
        one.hold(events);
        one.release(events);

        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void aShortEventsEncodingIsKeptOnceASecondWatcherHasNeededIt() {
        byte[] value = {1};
        WatchEvent event = event(value);
        byte[] first = new byte[event.encodedSize()];
        byte[] second = new byte[event.encodedSize()];
        byte[] third = new byte[event.encodedSize()];
        event.encode(first, 0);

        value[0] = 2;
        event.encode(second, 0);
        value[0] = 3;
        event.encode(third, 0);

        assertThat(third).isEqualTo(second).isNotEqualTo(first);
    }
}
