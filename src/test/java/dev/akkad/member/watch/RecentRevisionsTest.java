package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.heap.HeapPlan;
import dev.akkad.mvcc.Event;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.Revision;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class RecentRevisionsTest {
    @Test
    void tinyEventsAreBoundedByTheirNumber() {
        KeyValue tiny = new KeyValue(Bytes.utf8("k"), 1, 1, 1, Bytes.EMPTY, 0);
        SharedEvent event = new SharedEvent(new Event(Event.Type.PUT, tiny, new Revision(1, 0)), unused -> null);
        RecentRevisions recent = new RecentRevisions(HeapPlan.UNLIMITED);
        for (int revision = 1; revision <= 4; revision++) {
            recent.add(revision, Collections.nCopies(RecentRevisions.EVENTS_MAX / 2, event));
        }

        assertThat(recent.reachBackTo(3)).isTrue();
        assertThat(recent.reachBackTo(2)).isFalse();
    }

    /** Takes about a second; joins that each walked the whole buffer would take many minutes. */
    @Test
    @Timeout(30)
    void aJoinWalksOnlyTheRevisionsThatItMissed() {
        int count = 500_000;
        RecentRevisions recent = new RecentRevisions(count, Long.MAX_VALUE);
        for (int revision = 1; revision <= count; revision++) {
            recent.add(revision, List.of());
        }
        EventSelection selection = WatchHubTest.key("a");

        for (int ticket = 1; ticket <= count && !Thread.currentThread().isInterrupted(); ticket++) {
            assertThat(recent.select(ticket, selection, count)).isEmpty();
        }
    }
}
