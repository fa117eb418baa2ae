package dev.akkad.member.consensus.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SnapshotReceiverTest {
    private static final long LEADER = 2;

    private final List<PeerMessage> sent = new ArrayList<>();
    private final TestInbox<RaftCommand> raft = TestInbox.create();

    /** If rejected at once, the leader would send the next snapshot at once, in an endless loop. */
    @Test
    void aSnapshotWithoutSpaceIsRejectedWithGrowingDelay() {
        MemberPorts.Incoming full = new MemberPorts.Incoming() {
            @Override
            public CheckpointStore.Incoming open(long index) throws IOException {
                throw new NoSpaceException("no space left for this test");
            }

            @Override
            public void discard(Set<Long> wanted) {}
        };
        BehaviorTestKit<SnapshotReceiverCommand> receiver = BehaviorTestKit.create(
                MemberContexts.snapshotReceiver(MemberContexts.of(1, sent), full, raft.getRef()));
        List<Long> waited = new ArrayList<>();
        for (int attempt = 1; attempt <= 5; attempt++) {
            int index = attempt;
            LongStream.range(0, 8).forEach(offset -> receiver.run(piece(index, offset)));
            assertThat(sent).as("what tells the leader").isEmpty();

            Effect.TimerScheduled<?> timer = receiver.expectEffectClass(Effect.TimerScheduled.class);
            waited.add(timer.delay().toSeconds());
            receiver.run((SnapshotReceiverCommand) timer.msg());
            assertThat(sent).containsExactly(new PeerMessage.SnapshotAck(index, 0, true, index, 0));
            sent.clear();
        }
        assertThat(waited).containsExactly(1L, 2L, 4L, 8L, 8L);
        assertThat(receiver.isAlive()).isTrue();
    }

    /** RaftMember may have installed any of them since its request; its journal would then name a deleted snapshot. */
    @Test
    void aDiscardSparesLaterSnapshotsEvenAcrossARestart() {
        Directories disk = new Directories();
        var behavior = MemberContexts.snapshotReceiver(MemberContexts.of(1, sent), disk, raft.getRef());
        BehaviorTestKit<SnapshotReceiverCommand> first = BehaviorTestKit.create(behavior);
        for (long index : List.of(10, 20, 30)) {
            first.run(new SnapshotReceiverCommand.Chunk(
                    LEADER, new PeerMessage.SnapshotChunk(index, 1, 0, true, 0, Bytes.EMPTY, List.of(), index, 1)));
        }
        BehaviorTestKit<SnapshotReceiverCommand> restarted = BehaviorTestKit.create(behavior);

        restarted.run(new SnapshotReceiverCommand.Discard(0));
        assertThat(disk.whole).containsExactly(10L, 20L, 30L);
        restarted.run(new SnapshotReceiverCommand.Discard(20));
        assertThat(disk.whole).containsExactly(20L, 30L);
    }

    @Test
    void aLateFirstChunkDoesNotReplaceTheTransferAfterIt() {
        var receiver = BehaviorTestKit.create(
                MemberContexts.snapshotReceiver(MemberContexts.of(1, sent), new Directories(), raft.getRef()));

        List.of(piece(10, 0), piece(20, 0), piece(20, 1), piece(10, 0), piece(20, 0), piece(20, 2))
                .forEach(receiver::run);

        assertThat(sent).endsWith(new PeerMessage.SnapshotAck(20, 3, false, 20, 0));
    }

    @Test
    void theTransferOfASilentSenderIsAbandoned() {
        var member = MemberContexts.of(1, sent);
        var receiver =
                BehaviorTestKit.create(MemberContexts.snapshotReceiver(member, new Directories(), raft.getRef()));
        receiver.run(piece(10, 0));

        receiver.run((SnapshotReceiverCommand)
                receiver.expectEffectClass(Effect.TimerScheduled.class).msg());
        receiver.run(piece(10, 1));

        assertThat(sent).endsWith(new PeerMessage.SnapshotAck(10, 0, true, 10, 0));
        assertThat(receiver.getAllLogEntries())
                .anyMatch(line -> line.message()
                        .equals("snapshot at 10 from member 2 failed after 0 bytes: the sender is silent"));
    }

    private static final class Directories implements MemberPorts.Incoming, CheckpointStore.Incoming {
        private final List<Long> whole = new ArrayList<>();

        @Override
        public CheckpointStore.Incoming open(long index) {
            return this;
        }

        @Override
        public void discard(Set<Long> wanted) {
            whole.retainAll(wanted);
        }

        @Override
        public void append(Bytes piece) {}

        @Override
        public void complete(long index, long term) {
            whole.add(index);
        }

        @Override
        public void close() {}
    }

    private static SnapshotReceiverCommand.Chunk piece(long index, long offset) {
        return new SnapshotReceiverCommand.Chunk(
                LEADER, new PeerMessage.SnapshotChunk(index, 1, offset, false, 0, Bytes.EMPTY, List.of(), index, 1));
    }
}
