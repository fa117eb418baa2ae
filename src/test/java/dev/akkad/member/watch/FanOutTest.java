package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Allocations;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.watch.World.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a burst of puts costs under many watchers, before their clients read. */
final class FanOutTest {
    private static final int WATCHERS = 1_000;
    private static final int PUTS = 1_000;

    /** What one response with all events of a burst costs. */
    private static final int BATCH_CREDIT = 4;

    /** Far less than a reference for each watcher and put. */
    private static final long BURST_BYTES_MAX = WATCHERS * PUTS;

    private final SessionRig rig = new SessionRig();
    private final World world = rig.world;

    private void burst() {
        IntStream.range(0, PUTS).forEach(i -> world.write(new Change("k", "v")));
        world.applyAll();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1000, 1", "1, 1000", "1000, 1000"})
    void theHubAllocatesNothingForEachWatcherAndPut(int streams, int ranges) {
        List<HubSubscriber> sessions = new ArrayList<>();
        List<HubReply> mailboxes = new ArrayList<>();
        IntStream.range(0, streams).forEach(i -> sessions.add(mailboxes::add));
        for (int i = 0; i < WATCHERS; i++) {
            EventSelection selection = WatchHubTest.range("a" + i % ranges, "z");
            world.hub.handle(new HubCommand.Join(
                    world.hub.token(), sessions.get(i % streams), i + 1, selection, 2, false, ReadPins.none()));
        }

        assertThat(Allocations.of(this::burst)).isLessThan(BURST_BYTES_MAX);
        assertThat(world.hub.watcherCount()).isEqualTo(WATCHERS);
    }

    @Test
    void aSessionThatDoesNotRunGetsOneMessage() {
        rig.credit(1_000).tell(SessionRig.create("k", "", 0)).take();

        IntStream.range(0, 100).forEach(i -> world.put("k", "v"));

        assertThat(rig.toSession.size()).isOne();
        assertThat(rig.take()).hasSize(100);
    }

    @ParameterizedTest
    @CsvSource({"1", "1000"})
    void aStreamWithoutCreditQueuesNothingForEachWatcherAndPut(int ranges) {
        watch(ranges);

        assertThat(Allocations.of(() -> {
                    burst();
                    rig.run();
                }))
                .isLessThan(BURST_BYTES_MAX);

        List<WatchResponse> responses = rig.credit(1_000_000).take();
        assertThat(responses.stream().mapToLong(WatchResponse::eventCount).sum())
                .isEqualTo(2L * WATCHERS * PUTS);
    }

    @Test
    void aWatcherThatIsBehindVisitsOnlyItsOwnEvents() {
        List<HubReply> mailbox = new ArrayList<>();
        HubSubscriber session = mailbox::add;
        for (int i = 0; i < 100; i++) {
            world.hub.handle(new HubCommand.Join(
                    world.hub.token(), session, i + 1, WatchHubTest.key("k" + i), 2, false, ReadPins.none()));
        }
        mailbox.clear();

        IntStream.range(0, PUTS).forEach(i -> world.write(new Change("k" + i % 100, "v")));
        world.applyAll();

        assertThat(((HubReply.EventsPublished) mailbox.get(0)).events())
                .hasSize(100)
                .allSatisfy(told -> {
                    assertThat(told.span().positions()).toIterable().hasSize(PUTS / 100);
                    EventSelection own = WatchHubTest.key("k" + (told.ticket() - 1));
                    assertThat(Objects.requireNonNull(told.span().read(own, PUTS, Long.MAX_VALUE))
                                    .events())
                            .extracting(WatchEvent::revision)
                            .hasSize(PUTS / 100)
                            .isSorted();
                });
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void watchersOfOneRangeShareTheirBatch() {
        watch(1);
        burst();

        List<WatchResponse> responses = rig.credit(WATCHERS * BATCH_CREDIT).take();

        assertThat(responses.size()).isEqualTo(WATCHERS);
        assertThat(responses.stream()
                        .filter(response ->
                                response.events() == responses.get(0).events())
                        .count())
                .isEqualTo(WATCHERS);
    }

    @Test
    void watchersThatAreBehindHaveNoPreviousValuesReadForThem() {
        AtomicInteger lookups = new AtomicInteger();
        WatchHub hub = new WatchHub(
                1,
                -1,
                event -> {
                    lookups.incrementAndGet();
                    return null;
                },
                HeapPlan.UNLIMITED);
        EventSelection selection = new EventSelection(WatchHubTest.key("k").range(), false, false, true);
        hub.handle(new HubCommand.Join(hub.token(), reply -> {}, 1, selection, 2, false, ReadPins.none()));
        IntStream.range(0, 3).forEach(i -> burst());

        for (long revision = 2; revision <= world.applied; revision++) {
            hub.publish(
                    revision,
                    List.of(world.select(WatchHubTest.key("k"), revision).get(0).event()));
            hub.flush();
        }

        assertThat(lookups.get()).isLessThan(1_100);
    }

    @Test
    void whatTheHubKeepsForASessionIsCountedUntilItIsRead() {
        AtomicLong counted = new AtomicLong();
        world.hub.countIn(counted::set);
        watch(1);

        burst();
        assertThat(counted.get()).isBetween(256L * PUTS, 300L * PUTS);

        rig.credit(WATCHERS * BATCH_CREDIT).take();
        assertThat(counted.get()).isZero();
    }

    /** Leaves the stream without credit. */
    private void watch(int ranges) {
        rig.credit(WATCHERS);
        IntStream.range(0, WATCHERS).forEach(i -> rig.tell(SessionRig.create("a" + i % ranges, "z", 0)));
        rig.take();
    }
}
