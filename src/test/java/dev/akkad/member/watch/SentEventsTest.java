package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchStream;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SentEventsTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final KeyRange RANGE = KeyRange.single(KEY);

    private final WatchMemory memory = new HeapPool(HeapPlan.UNLIMITED).watches();
    private final Outbox outbox = new Outbox(1 << 20, 100, new HeldEvents(memory.of(Reservation.unlimited())));
    private final Watcher watcher = new Watcher(
            1,
            1,
            new EventSelection(RANGE, false, false, false),
            new WatchStream.Create(1, RANGE, 0, false, false, false, false, false),
            WatchPermit.ALWAYS,
            ReadPins.none());

    /** Thousands of quiet streams stay open for days: if each retained its last events, that would add up. */
    @Test
    void aStreamHoldsNothingOfWhatItHasSent() {
        Bytes value = Bytes.wrap(new byte[(int) Outbox.BYTES_MAX]);
        KeyValue large = new KeyValue(KEY, 2, 2, 1, value, 0);
        List<WatchEvent> events = List.of(new WatchEvent(new Event(Event.Type.PUT, large, new Revision(2, 0)), null));
        outbox.addCredit(100_000);

        outbox.events(watcher, 2, events);
        outbox.countWaiting();
        assertThat(outbox.room(1)).isZero();
        assertThat(memory.heldBytes()).isGreaterThan(Outbox.BYTES_MAX);
        assertThat(outbox.next()).isNotNull();
        outbox.sent();
        assertThat(outbox.room(1)).isPositive();
        assertThat(memory.heldBytes()).isZero();
    }
}
