package dev.akkad.member.watch;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.watch.HubReply.WatcherEvents;
import dev.akkad.member.watch.World.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WatchHubTest {
    private final World world = new World();
    private final List<HubReply> told = new ArrayList<>();
    private final HubSubscriber session = told::add;

    @Test
    void watcherOfAFutureRevisionJoinsAtOnceAndHearsNothingBefore() {
        world.put("a", "1");
        join(1, key("a"), 4);

        world.put("a", "2");
        world.put("a", "3");

        assertThat(told).hasSize(2);
        assertThat(told.get(0)).isEqualTo(new HubReply.Joined(world.hub.token(), 2, 1, null));
        assertThat(revisions(events(1).get(0))).containsExactly(4L);
    }

    @Test
    void manyRevisionsOfOneFlushAreOneMessageASession() {
        join(1, key("a"), 2);
        join(2, range("a", "z"), 2);
        told.clear();
        world.write(new Change("a", "1"));
        world.write(new Change("b", "1"));
        world.write(new Change("a", "2"), new Change("b", null));
        world.applyAll();

        assertThat(told).hasSize(1);
        assertThat(told.get(0).revision()).isEqualTo(4);
        assertThat(events(0))
                .extracting(e -> e.ticket() + "@" + revisions(e))
                .containsExactly("1@[2, 4]", "2@[2, 3, 4, 4]");
    }

    @Test
    void recentRevisionsAreGivenOnJoiningAndOlderOnesAreBehind() {
        for (int i = 0; i < RecentRevisions.REVISIONS_MAX + 10; i++) {
            world.put(i % 2 == 0 ? "a" : "b", "x");
        }
        long current = world.applied;
        join(1, key("a"), 2);
        join(2, key("a"), current - 9);

        assertThat(told.get(0)).isEqualTo(new HubReply.Behind(world.hub.token(), current, 1, -1));
        HubReply.Joined joined = (HubReply.Joined) told.get(1);
        assertThat(missed(joined)).hasSize(5).allMatch(e -> e.revision() >= current - 9);
    }

    @Test
    void eventsBeforeTheCompactedRevisionAreNotServedFromMemory() {
        for (int i = 0; i < 10; i++) {
            world.put("a", "x");
        }
        world.compact(8);
        EventSelection withPrevKv = new EventSelection(key("a").range(), false, false, true);
        join(1, withPrevKv, 8);
        join(2, withPrevKv, 9);

        assertThat(told.get(0)).isEqualTo(new HubReply.Behind(world.hub.token(), 11, 1, 8));
        assertThat(told.get(1)).isInstanceOf(HubReply.Joined.class);
    }

    @Test
    void newWatcherBeforeTheCompactionIsBehindAndAResumedOneIsNotWhileMemoryHoldsIt() {
        for (int i = 0; i < 10; i++) {
            world.put("a", "x");
        }
        world.compact(8);
        join(1, key("a"), 7);
        join(2, key("a"), 8);
        world.hub.handle(new HubCommand.Join(world.hub.token(), session, 3, key("a"), 7, true, ReadPins.none()));

        assertThat(told.get(0)).isEqualTo(new HubReply.Behind(world.hub.token(), 11, 1, 8));
        assertThat(told.get(1)).isInstanceOf(HubReply.Joined.class);
        assertThat(missed(told.get(2))).hasSize(5);
    }

    /** Its previous values may be gone. As in etcd, it is notified instead of getting events without them. */
    @Test
    void aCompactionOvertakesAResumedWatcherThatWantsPreviousValues() {
        for (int i = 0; i < 10; i++) {
            world.put("a", "x");
        }
        world.compact(8);
        EventSelection withPrevKv = new EventSelection(key("a").range(), false, false, true);
        world.hub.handle(new HubCommand.Join(world.hub.token(), session, 1, withPrevKv, 7, true, ReadPins.none()));

        assertThat(told).containsExactly(new HubReply.Behind(world.hub.token(), 11, 1, 8));
    }

    @Test
    void previousValuesCountTowardsRetainedMemory() {
        EventSelection withPrevKv = new EventSelection(range("a", "b").range(), false, false, true);
        largeKeys(100, 200_000);
        join(1, withPrevKv, world.applied + 1);
        for (int i = 0; i < 100; i++) {
            world.delete("a" + i);
            acknowledge();
        }
        told.clear();

        join(2, withPrevKv, world.applied - 9);
        join(3, withPrevKv, world.applied - 99);

        assertThat(told.get(0)).isInstanceOf(HubReply.Joined.class);
        assertThat(told.get(1)).isEqualTo(new HubReply.Behind(world.hub.token(), world.applied, 3, -1));
    }

    /** Many small deletes may come in one flush, each with a large previous value. */
    @Test
    void aWatcherThatNeedsTooManyPreviousValuesFallsBackToHistory() {
        largeKeys(100, 200_000);
        join(1, new EventSelection(range("a", "b").range(), false, false, true), world.applied + 1);
        join(2, range("a", "b"), world.applied + 1);
        told.clear();
        for (int i = 0; i < 100; i++) {
            world.write(new Change("a" + i, null));
        }
        world.applyAll();

        assertThat(told).hasSize(2);
        assertThat(told.get(0)).isEqualTo(new HubReply.Overrun(world.hub.token(), 101, 1, 102, 123));
        assertThat(events(1))
                .singleElement()
                .satisfies(events -> assertThat(events.span().events()).isEqualTo(100));
        assertThat(world.hub.watcherCount()).isEqualTo(1);
    }

    private void largeKeys(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            world.put("a" + i, "x".repeat(bytes));
        }
    }

    @Test
    void everyReplyComesAfterTheEventsUpToItsRevision() {
        join(1, key("a"), 2);
        told.clear();
        world.write(new Change("a", "1"));
        world.apply();
        world.hub.handle(new HubCommand.ReadRevision(world.hub.token(), session, 7));

        assertThat(told).hasSize(2);
        assertThat(told.get(0)).isInstanceOf(HubReply.EventsPublished.class);
        assertThat(told.get(1)).isEqualTo(new HubReply.RevisionRead(world.hub.token(), 2, 7));
    }

    @Test
    void compactionReportsItsPositionToEverySession() {
        join(1, key("quiet"), 2);
        told.clear();
        world.put("a", "1");
        world.compact(2);

        assertThat(told).containsExactly(new HubReply.RevisionReached(world.hub.token(), 2));
    }

    @Test
    void leftAndClosedWatchersHearNothing() {
        join(1, key("a"), 2);
        join(2, range("a", "z"), 2);
        join(3, key("a"), 2);
        assertThat(world.hub.watcherCount()).isEqualTo(3);
        world.hub.handle(new HubCommand.Leave(world.hub.token(), session, 1));
        world.put("a", "1");
        assertThat(events(told.size() - 1)).extracting(WatcherEvents::ticket).containsExactly(3L, 2L);

        told.clear();
        world.hub.handle(new HubCommand.Close(world.hub.token(), session));
        world.put("a", "2");
        assertThat(told).isEmpty();
        assertThat(world.hub.watcherCount()).isZero();
    }

    @Test
    void commandForAnEarlierHubIsIgnored() {
        world.hub.handle(new HubCommand.ReadRevision(new HubToken(), session, 1));
        world.hub.handle(new HubCommand.Join(new HubToken(), session, 1, key("a"), 2, false, ReadPins.none()));

        assertThat(told).isEmpty();
        assertThat(world.hub.watcherCount()).isZero();
    }

    @Test
    void filteredRevisionIsNotSentAndFiltersAreIndependent() {
        KeyRange a = KeyRange.single(Bytes.utf8("a"));
        join(1, new EventSelection(a, true, false, false), 2);
        join(2, new EventSelection(a, false, true, false), 2);
        told.clear();
        world.put("a", "1");
        acknowledge();
        world.delete("a");

        assertThat(events(0)).extracting(WatcherEvents::ticket).containsExactly(2L);
        assertThat(events(1)).extracting(WatcherEvents::ticket).containsExactly(1L);
    }

    @Test
    void previousVersionIsLookedUpOnceAnEventAndOnlyWhenWanted() {
        AtomicInteger lookups = new AtomicInteger();
        WatchHub hub = new WatchHub(
                1,
                -1,
                event -> {
                    lookups.incrementAndGet();
                    return world.prevKvEver(event);
                },
                HeapPlan.UNLIMITED);
        world.write(new Change("a", "1"));
        world.write(new Change("a", "2"));
        world.applyAll();
        KeyRange a = KeyRange.single(Bytes.utf8("a"));
        for (long ticket = 1; ticket <= 3; ticket++) {
            hub.handle(new HubCommand.Join(
                    hub.token(),
                    session,
                    ticket,
                    new EventSelection(a, false, false, ticket > 1),
                    2,
                    false,
                    ReadPins.none()));
        }
        told.clear();
        List<Event> first = List.of(world.select(key("a"), 2).get(0).event());
        List<Event> second = List.of(world.select(key("a"), 3).get(0).event());
        hub.publish(2, first);
        hub.publish(3, second);
        hub.flush();

        assertThat(lookups).hasValue(1);
        EventSelection withPrevKv = new EventSelection(a, false, false, true);
        assertThat(read(events(0).get(0).span(), key("a")).get(1).prevKv()).isNull();
        WatchEvent shared = read(events(0).get(1).span(), withPrevKv).get(1);
        assertThat(read(events(0).get(2).span(), withPrevKv).get(1)).isSameAs(shared);
        assertThat(shared.prevKv()).isEqualTo(first.get(0).kv());
    }

    @Test
    void revisionsMustFollowEachOther() {
        assertThatThrownBy(() -> world.hub.publish(3, List.of())).isInstanceOf(AssertionError.class);
    }

    @Test
    void joinsThatNeedManyPreviousValuesTakeTurnsWithWritesAndMissNothing() {
        for (int i = 0; i < RecentRevisions.REVISIONS_MAX; i++) {
            world.put("a", "x");
        }
        for (int ticket = 1; ticket <= 3; ticket++) {
            assertThat(world.hub.handle(new HubCommand.Join(
                            world.hub.token(), session, ticket, withPrevKv("a" + ticket), 2, false, ReadPins.none())))
                    .isEqualTo(ticket == 1);
        }
        world.hub.handle(new HubCommand.ReadRevision(world.hub.token(), session, 9));
        assertThat(told).isEmpty();

        for (int ticket = 1; ticket <= 3; ticket++) {
            world.put("a", "y");
            told.clear();
            assertThat(world.hub.takeTurn()).isTrue();
            assertThat(told).filteredOn(HubReply.Joined.class::isInstance).hasSize(1);
            assertThat(missed(told.get(told.size() - 1)).size()).isEqualTo(RecentRevisions.REVISIONS_MAX + ticket);
        }
        assertThat(world.hub.takeTurn()).isFalse();
        assertThat(told).last().isInstanceOf(HubReply.RevisionRead.class);
    }

    @Test
    void aWaitingJoinDelaysNoOtherSessionAndEndsWithItsOwn() {
        for (int i = 0; i <= WatchHub.IMMEDIATE_EVENTS_MAX; i++) {
            world.put("a", "x");
        }
        List<HubReply> other = new ArrayList<>();
        world.hub.handle(
                new HubCommand.Join(world.hub.token(), session, 1, withPrevKv("b"), 2, false, ReadPins.none()));
        world.hub.handle(
                new HubCommand.Join(world.hub.token(), other::add, 1, withPrevKv("b"), 3, false, ReadPins.none()));
        assertThat(other).singleElement().isInstanceOf(HubReply.Joined.class);

        world.hub.handle(new HubCommand.Close(world.hub.token(), session));
        assertThat(world.hub.takeTurn()).isFalse();
        assertThat(told).isEmpty();
        assertThat(world.hub.watcherCount()).isEqualTo(1);
    }

    private void join(long ticket, EventSelection selection, long nextRevision) {
        world.hub.handle(new HubCommand.Join(
                world.hub.token(), session, ticket, selection, nextRevision, false, ReadPins.none()));
        world.hub.takeTurn();
    }

    private void acknowledge() {
        world.hub.handle(new HubCommand.Acknowledge(world.hub.token(), session, world.applied));
    }

    private static EventSelection withPrevKv(String end) {
        return new EventSelection(range("a", end).range(), false, false, true);
    }

    private static List<WatchEvent> read(@Nullable Span span, EventSelection selection) {
        return requireNonNull(requireNonNull(span).read(selection, 1 << 20, Long.MAX_VALUE))
                .events();
    }

    /** Of the key {@code a}. */
    private static List<WatchEvent> missed(HubReply joined) {
        return read(((HubReply.Joined) joined).missed(), key("a"));
    }

    /** The first watcher has the key {@code a}, and the others all keys. */
    private static List<Long> revisions(WatcherEvents events) {
        return read(events.span(), events.ticket() == 1 ? key("a") : range("a", "z")).stream()
                .map(WatchEvent::revision)
                .toList();
    }

    private List<WatcherEvents> events(int index) {
        return ((HubReply.EventsPublished) told.get(index)).events();
    }

    static EventSelection key(String key) {
        return new EventSelection(KeyRange.single(Bytes.utf8(key)), false, false, false);
    }

    static EventSelection range(String key, String end) {
        return new EventSelection(new KeyRange(Bytes.utf8(key), Bytes.utf8(end)), false, false, false);
    }
}
