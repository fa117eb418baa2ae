package dev.akkad.member.keyspace.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.WatchWire;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class MachineHistoryTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final EventSelection EVENTS = new EventSelection(KeyRange.single(KEY), false, false, false);
    private static final EventSelection WITH_PREVIOUS = new EventSelection(MachineKit.ALL, false, false, true);

    private final ActorTestKit kit = ActorTestKit.create();
    private final MemberContext member = MemberContexts.of(1, List.of());
    private final ReadPins.Pin pin = member.inFlight().pins.pin();

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    private HistoryReader.Result read(long from, long to) throws Exception {
        return read(EVENTS, from, to);
    }

    private HistoryReader.Result read(EventSelection selection, long from, long to) throws Exception {
        CompletableFuture<HistoryReader.Result> result = new CompletableFuture<>();
        history().read(new HistoryReader.Request(selection, from, to, 100, 1 << 20, pin), result::complete);
        return result.get();
    }

    private HistoryReader history() throws Exception {
        CompletableFuture<HistoryReader> result = new CompletableFuture<>();
        kit.spawn(Behaviors.setup(context -> {
            Supervision supervision =
                    new Supervision(BehaviorDecorator.NONE, new ActorMeters(), () -> 0, (ending, reason) -> {});
            HistoryReader history = new MachineHistory(
                    member.forReaders(),
                    Readers.spawn(context, member.forReaders(), member.readerQueues(), supervision));
            result.complete(history);
            return Behaviors.empty();
        }));
        return result.get();
    }

    /** A watcher resumes after the last revision it received, which this machine has yet to reach. */
    @Test
    void revisionsThatTheMachineHasNotReachedAreNotSkipped() throws Exception {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        machine.apply(1, 1, new Request.Put(KEY, Bytes.EMPTY, 0, false, false, false));
        member.machineState().publishMachine(machine);

        assertThat(read(2, 9)).isInstanceOfSatisfying(HistoryReader.Read.class, found -> {
            assertThat(found.events()).hasSize(1);
            assertThat(found.nextRevision()).isEqualTo(3);
        });
        assertThat(read(3, 9)).isInstanceOf(HistoryReader.Unavailable.class);
    }

    /** Each deletion is tiny, but carries a large previous value. */
    @Test
    void previousValuesCountTowardsTheSizeOfARead() throws Exception {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        for (int i = 0; i < 5; i++) {
            machine.apply(2 * i + 1, 1, new Request.Put(KEY, Bytes.wrap(new byte[400_000]), 0, false, false, false));
            machine.apply(2 * i + 2, 1, new Request.DeleteRange(KeyRange.single(KEY), false));
        }
        member.machineState().publishMachine(machine);
        EventSelection deletions = new EventSelection(KeyRange.single(KEY), true, false, true);

        assertThat(read(deletions, 2, 12))
                .isInstanceOfSatisfying(
                        HistoryReader.Read.class,
                        found -> assertThat(found.events().size()).isEqualTo(2));
    }

    /** Revision 12 deletes ten large values, and 13 follows it. */
    private MachineKit largeDelete() {
        MachineKit machine = new MachineKit();
        IntStream.range(0, 10).forEach(i -> machine.done(MachineKit.put("k" + i, "v".repeat(300_000))));
        machine.done(MachineKit.delete(MachineKit.ALL));
        machine.done(MachineKit.put("later", ""));
        member.machineState().publishMachine(machine.machine);
        return machine;
    }

    private static List<WatchEvent> partAfter(HistoryReader.Large large, WatchEvent last) {
        CompletableFuture<List<WatchEvent>> part = new CompletableFuture<>();
        large.rest().readAfter(last.event().revision(), part::complete);
        return part.join();
    }

    @Test
    void aLargeRevisionComesInPartsOfTheAnnouncedLengthAlsoAfterACompaction() throws Exception {
        MachineKit machine = largeDelete();
        assertThat(((HistoryReader.Read) read(WITH_PREVIOUS, 11, 14)).nextRevision())
                .isEqualTo(12);
        assertThat(pin.isHeld()).isFalse();
        HistoryReader.Large large = (HistoryReader.Large) read(WITH_PREVIOUS, 12, 14);
        assertThat(pin.revision()).hasValue(11);

        machine.done(new Request.Compact(13, false));
        machine.machine.compactSome(1000, 11);

        List<WatchEvent> rest = new ArrayList<>(partAfter(large, large.first()));
        while (rest.size() < large.rest().count()) {
            List<WatchEvent> part = partAfter(large, rest.get(rest.size() - 1));
            assertThat(part.size()).isBetween(1, 2);
            rest.addAll(part);
        }
        assertThat(rest.stream().map(event -> event.prevKv().value().length()))
                .hasSize(9)
                .containsOnly(300_000);
        assertThat(rest.stream()
                        .mapToLong(event -> WatchWire.eventSize(event.event(), event.prevKv()))
                        .sum())
                .isEqualTo(large.rest().bytes());
    }

    @Test
    void aRemovalThatPassesThePinEndsTheReadBeforeAnyHole() throws Exception {
        MachineKit machine = largeDelete();
        HistoryReader.Large large = (HistoryReader.Large) read(WITH_PREVIOUS, 12, 14);

        machine.done(new Request.Compact(13, false));
        machine.machine.compactSome(1, 13);

        assertThat(partAfter(large, large.first()).size()).isZero();
        assertThat(read(WITH_PREVIOUS, 12, 14)).isInstanceOf(HistoryReader.Unavailable.class);
        assertThat(read(WITH_PREVIOUS, 12, 14)).isEqualTo(new HistoryReader.Compacted(13));
    }

    /** Its outbox was full before the hub overran it. */
    @Test
    void aWatcherBehindItsPinIsNotCompacted() throws Exception {
        largeDelete();
        pin.hold(11);

        assertThat(read(WITH_PREVIOUS, 4, 14)).isInstanceOf(HistoryReader.Read.class);
        assertThat(pin.revision()).hasValue(3);
    }

    /** Quiet, sparse and busy ranges, from anywhere, and with more events than one scan has room for. */
    @Test
    void watchersThatReadTogetherEachGetExactlyTheirEvents() throws Exception {
        Random random = new Random(1);
        MachineKit machine = new MachineKit();
        List<String> keys = new ArrayList<>(List.of("", ""));
        for (int i = 0; i < 11_000; i++) {
            keys.add("k" + (random.nextInt(100) == 0 ? random.nextInt(9) : random.nextInt(2)) + random.nextInt(10));
            machine.done(MachineKit.put(keys.get(i + 2), "v".repeat(500)));
        }
        member.machineState().publishMachine(machine.machine);
        HistoryReader history = history();

        IdentityHashMap<CompletableFuture<List<Long>>, List<Long>> expected = new IdentityHashMap<>();
        for (int i = 0; i < 100; i++) {
            String prefix = "k" + i % 10;
            long from = 2L + random.nextInt(keys.size() - 2);
            EventSelection selection = new EventSelection(KeyRange.prefixed(Bytes.utf8(prefix)), false, false, false);
            expected.put(
                    revisions(history, selection, from, keys.size(), new ArrayList<>()),
                    LongStream.range(from, keys.size())
                            .filter(at -> keys.get((int) at).startsWith(prefix))
                            .boxed()
                            .toList());
        }

        for (var watcher : expected.entrySet()) {
            assertThat(watcher.getKey().get()).isEqualTo(watcher.getValue());
        }
        assertThat(((HistoryReader.Read) read(2, keys.size())).nextRevision())
                .as("a scan would have ended sooner")
                .isEqualTo(keys.size());
    }

    private CompletableFuture<List<Long>> revisions(
            HistoryReader history, EventSelection selection, long from, long to, List<Long> found) {
        if (from == to) {
            return CompletableFuture.completedFuture(found);
        }
        CompletableFuture<HistoryReader.Result> result = new CompletableFuture<>();
        history.read(
                new HistoryReader.Request(
                        selection,
                        from,
                        to,
                        1000,
                        1 << 19,
                        member.inFlight().pins.pin()),
                result::complete);
        return result.thenApply(HistoryReader.Read.class::cast).thenCompose(read -> {
            read.events().forEach(event -> found.add(event.event().revision().main()));
            return revisions(history, selection, read.nextRevision(), to, found);
        });
    }
}
