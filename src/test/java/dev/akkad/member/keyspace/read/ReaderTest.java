package dev.akkad.member.keyspace.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.runtime.MemberContext;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class ReaderTest {
    private final MemberContext member = MemberContexts.of(1, List.of());
    private final Queue<ReadWork> work = new ArrayDeque<>();
    private int read;

    private BehaviorTestKit<Reader.Command> started() {
        return BehaviorTestKit.create(Reader.create(member.forReaders(), work, nanos -> {}));
    }

    /** A caller waits for it, and would wait for ever. */
    @Test
    void workThatADeadReaderHadNotBegunIsDoneByTheNext() {
        work.add(new ReadWork.History(() -> read++));
        work.add(new ReadWork.History(() -> read++));

        BehaviorTestKit<Reader.Command> next = started();
        next.selfInbox().getAllReceived().forEach(next::run);

        assertThat(read).isEqualTo(2);
        assertThat(work).isEmpty();
    }

    @Test
    void spuriousWakeUpsAreHarmless() {
        BehaviorTestKit<Reader.Command> reader = started();
        work.add(new ReadWork.History(() -> read++));

        reader.run(Reader.Next.INSTANCE);
        reader.run(Reader.Next.INSTANCE);

        assertThat(read).isEqualTo(1);
    }
}
