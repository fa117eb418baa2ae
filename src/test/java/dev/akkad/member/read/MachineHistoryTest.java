package dev.akkad.member.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.Request;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.node.MemberContext;
import dev.akkad.member.supervision.BehaviorDecorator;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import dev.akkad.mvcc.KeyRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class MachineHistoryTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final EventSelection EVENTS = new EventSelection(KeyRange.single(KEY), false, false, false);

    private final ActorTestKit kit = ActorTestKit.create();
    private final MemberContext member = MemberContexts.of(1, List.of());

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    private HistoryReader.Result read(long from, long to) throws Exception {
        return read(EVENTS, from, to);
    }

    private HistoryReader.Result read(EventSelection selection, long from, long to) throws Exception {
        CompletableFuture<HistoryReader.Result> result = new CompletableFuture<>();
        kit.spawn(Behaviors.setup(context -> {
            Supervision supervision = new Supervision(BehaviorDecorator.NONE, () -> 0, (ending, reason) -> {});
            HistoryReader history = new MachineHistory(
                    member.machineState(),
                    Readers.spawn(context, member.forReaders(), member.readerQueues(), supervision));
            history.read(new HistoryReader.Request(selection, from, to, 100, 1 << 20), result::complete);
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
}
