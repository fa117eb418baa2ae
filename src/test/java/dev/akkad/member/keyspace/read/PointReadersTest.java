package dev.akkad.member.keyspace.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PointReadersTest {
    private static final long SLOW = PointReaders.SLOW_READ_NANOS;

    private final MemberContext member = MemberContexts.of(1, List.of(), new Clock() {
        @Override
        public long monotonicNanos() {
            return nanos;
        }

        @Override
        public long monotonicMillis() {
            return nanos / 1_000_000;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    });
    private final PendingRequests pending = member.inFlight().pending;
    private final List<ReaderQueue> queues =
            Stream.generate(ReaderQueue::new).limit(3).toList();
    private final List<BehaviorTestKit<Reader.Command>> readers = queues.stream()
            .map(queue -> BehaviorTestKit.create(queue.reader(member.forReaders())))
            .toList();
    private final PointReaders points = new PointReaders(queues);
    private long nanos;
    private long id;

    @BeforeEach
    void serve() {
        MemberContexts.serve(member, Machine.open(new MemoryStore(), MachineSettings.DEFAULT));
    }

    /** Returns how many of the reads each reader answered. */
    private List<Integer> read(int count, long nanosEach) {
        List<PendingRead> reads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            pending.register(
                    new PendingRequests.Waiting(++id, PendingRequests.Kind.READ, 0, done -> nanos += nanosEach));
            reads.add(new PendingRead(id, null));
        }
        points.read(reads);
        List<Integer> answered = new ArrayList<>();
        for (BehaviorTestKit<Reader.Command> reader : readers) {
            int before = pending.size();
            reader.run(Reader.Next.INSTANCE);
            answered.add(before - pending.size());
        }
        return answered;
    }

    @Test
    void readsAreSharedOnlyWhileTheyAreSlow() {
        assertThat(read(10, SLOW - 1)).containsExactly(10, 0, 0);
        assertThat(read(10, SLOW)).containsExactly(10, 0, 0);
        assertThat(read(10, SLOW)).containsExactly(3, 3, 4);
        assertThat(read(10, 1)).containsExactly(3, 3, 4);
        assertThat(read(10, 1)).containsExactly(10, 0, 0);
    }

    @Test
    void singleSlowReadsTakeTurns() {
        read(1, SLOW);
        assertThat(read(1, SLOW)).containsExactly(1, 0, 0);
        assertThat(read(1, SLOW)).containsExactly(0, 1, 0);
        assertThat(read(2, SLOW)).containsExactly(1, 0, 1);
    }
}
