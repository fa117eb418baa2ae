package dev.akkad.member.keyspace.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How many records the history reader decodes for the watchers of one delete. The test runs its turns. */
final class LargeRevisionReadsTest {
    private static final int KEYS = 40_000;
    private static final long DELETE = KEYS + 2;

    private final MemberContext member = MemberContexts.of(1, List.of());
    private final MachineKit machine = new MachineKit();
    private final ReaderQueue queue = new ReaderQueue();
    private final BehaviorTestKit<Reader.Command> reader = BehaviorTestKit.create(queue.reader(member.forReaders()));
    private final HistoryReader history = new MachineHistory(
            member.forReaders(), new Readers(List.of(queue), List.of(queue), queue, queue, member.inFlight().pending));
    private final List<HistoryReader.Result> results = new ArrayList<>();
    private long scannedBefore;

    @BeforeEach
    void delete() {
        for (int i = 0; i < KEYS; i++) {
            machine.done(MachineKit.put("k" + (100_000 + i), ""));
        }
        machine.done(MachineKit.delete(MachineKit.ALL));
        machine.done(MachineKit.put("other", ""));
        member.machineState().publishMachine(machine.machine);
        queue.servedBy(reader.getRef());
        scannedBefore = machine.store.scanned();
    }

    /** Reads up to the end of the delete, or to the first large result. */
    private void read(KeyRange range, long from) {
        EventSelection deletes = new EventSelection(range, true, false, false);
        history.read(
                new HistoryReader.Request(
                        deletes,
                        from,
                        DELETE + 1,
                        1000,
                        1 << 19,
                        member.inFlight().pins.pin()),
                result -> {
                    if (result instanceof HistoryReader.Read read && read.nextRevision() <= DELETE) {
                        read(range, read.nextRevision());
                    } else {
                        results.add(result);
                    }
                });
    }

    private static KeyRange part(int from, int keys) {
        return MachineKit.keys("k" + (100_000 + from), "k" + (100_000 + from + keys));
    }

    private long decoded() {
        while (reader.selfInbox().hasMessages()) {
            reader.runOne();
        }
        return machine.store.scanned() - scannedBefore;
    }

    private void assertEachIsDecodedOnce(int keys, long from, long overhead) {
        for (int first = 0; first < KEYS; first += keys) {
            read(part(first, keys), from);
        }

        assertThat(decoded()).isLessThan(KEYS + overhead);
        assertThat(results.stream()
                        .map(result -> ((HistoryReader.Read) result).events().size()))
                .hasSize(KEYS / keys)
                .containsOnly(keys);
    }

    @Test
    void watchersOfFewKeysDecodeOnlyTheirParts() {
        assertEachIsDecodedOnce(200, DELETE, 1_000);
    }

    @Test
    void watchersOfManyKeysDoSoToo() {
        assertEachIsDecodedOnce(2_000, DELETE, 1_000);
    }

    @Test
    void watchersThatScanTheRevisionsBeforeItDoSoToo() {
        assertEachIsDecodedOnce(2_000, DELETE - 10, 6_000);
    }

    @Test
    void watchersOfTheSamePartShareIt() {
        for (int i = 0; i < 100; i++) {
            read(part(5_000, 500), DELETE);
        }

        assertThat(decoded()).isLessThan(1_000);
        assertThat(results.size()).isEqualTo(100);
    }

    @Test
    void watchersOfAllOfItShareEachPartThatTheyAskForTogether() {
        read(MachineKit.ALL, DELETE);
        long measured = decoded();
        HistoryReader.Large large = (HistoryReader.Large) results.get(0);
        List<List<WatchEvent>> parts = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            large.rest().readAfter(large.first().event().revision(), parts::add);
        }

        assertThat(decoded() - measured).isEqualTo(parts.get(0).size());
        assertThat(parts.size()).isEqualTo(100);
        assertThat(large.rest().count()).isEqualTo(KEYS - 1);
    }

    @Test
    void anUnrelatedWatcherDoesNotWaitUntilItIsMeasured() {
        read(MachineKit.ALL, DELETE);
        read(part(1, KEYS), DELETE);
        read(KeyRange.single(Bytes.utf8("other")), DELETE);

        decoded();

        assertThat(results.stream().map(HistoryReader.Large.class::isInstance)).containsExactly(false, true, true);
    }
}
