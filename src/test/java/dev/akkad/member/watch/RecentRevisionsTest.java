package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import org.junit.jupiter.api.Test;

final class RecentRevisionsTest {
    @Test
    void tinyEventsAreBoundedByTheirNumber() {
        RecentRevisions recent = new RecentRevisions(HeapPlan.UNLIMITED);
        for (int revision = 1; revision <= 4; revision++) {
            add(recent, revision, RecentRevisions.EVENTS_MAX / 2);
        }

        assertThat(recent.reachBackTo(3)).isTrue();
        assertThat(recent.reachBackTo(2)).isFalse();
    }

    @Test
    void aJoinWalksOnlyTheRevisionsThatItMissed() {
        RecentRevisions recent = new RecentRevisions(HeapPlan.UNLIMITED);
        for (int revision = 1; revision <= 1_000; revision++) {
            add(recent, revision, 2);
        }

        recent.loadPrevKvs(WatchHubTest.key("k"), 998, unused -> null);

        assertThat(recent.walked()).isEqualTo(3);
        assertThat(recent.scanned()).isEqualTo(6);
    }

    @Test
    void aSpanWhoseEventsWereOverwrittenIsNotRead() {
        RecentRevisions recent = new RecentRevisions(HeapPlan.UNLIMITED);
        add(recent, 1, 1);
        Span first = recent.since(1);
        assertThat(first.read(WatchHubTest.key("k"), 10, 1_000)).isNotNull();

        add(recent, 2, RecentRevisions.EVENTS_MAX);

        assertThat(first.read(WatchHubTest.key("k"), 10, 1_000)).isNull();
    }

    private static void add(RecentRevisions recent, long revision, int events) {
        KeyValue tiny = new KeyValue(Bytes.utf8("k"), 1, revision, 1, Bytes.EMPTY, 0);
        for (int sub = 0; sub < events; sub++) {
            recent.add(new SharedEvent(recent.end(), new Event(Event.Type.PUT, tiny, new Revision(revision, sub))));
        }
    }
}
