package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineStore;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.node.MemberContext;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.protocol.SnapshotReceiverCommand;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.store.CheckpointStore;
import dev.akkad.store.DataDir;
import dev.akkad.store.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real sender and receiver, with a snapshot that fits into the window and one that does not. */
final class SnapshotSenderTest {
    private static final long LEADER = 1;
    private static final long FOLLOWER = 2;
    private static final long INDEX = 7;

    private final List<PeerMessage> wire = new ArrayList<>();
    private final MemberContext leader = MemberContexts.of(LEADER, wire);
    private final TestInbox<RaftCommand> raft = TestInbox.create();
    private DataDir data;
    private BehaviorTestKit<SnapshotSender.Command> sender;
    private SnapshotSender.Command silence;

    @TempDir
    private Path directory;

    @AfterEach
    void close() throws IOException {
        leader.machineState().closeStore();
        data.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void aSlowFollowerGetsTheWholeSnapshot(int values) throws IOException {
        begin(values);

        sender.run(silence);
        sender.run(silence);
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(new RaftCommand.SnapshotDelivered(FOLLOWER, INDEX, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void aFollowerThatRestartedEndsTheTransferAfterOneElectionTimeout(int values) throws IOException {
        begin(values);
        wire.clear();

        sender.run(silence);
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(new RaftCommand.SnapshotDelivered(FOLLOWER, 0, 1));
    }

    private void begin(int values) throws IOException {
        data = DataDir.open(directory);
        data.found(new Identity(1, LEADER, "m"));
        CheckpointStore store = data.openStore();
        leader.machineState().store(store);
        for (int i = 0; i < values; i++) {
            store.put(MachineStore.Bucket.META, Bytes.utf8("k" + i), Bytes.wrap(new byte[100_000]));
        }
        store.applied(INDEX, 1);
        store.write(store.seal());
        sender = BehaviorTestKit.create(SnapshotSender.create(
                leader.env(), leader.machineState(), leader.peerState(), leader.identities(), FOLLOWER, raft.getRef()));
        sender.runOne();
        Effect.TimerScheduled<?> timer = sender.expectEffectClass(Effect.TimerScheduled.class);
        assertThat(timer.duration()).isEqualTo(leader.env().settings().timing().electionTimeout());
        silence = (SnapshotSender.Command) timer.msg();
    }

    private void deliverAll() {
        MemberPorts.Incoming incoming = new MemberPorts.Incoming() {
            @Override
            public CheckpointStore.Incoming open(long index) throws IOException {
                return data.incoming(index);
            }

            @Override
            public void discard(Set<Long> wanted) {}
        };
        var receiver = BehaviorTestKit.create(
                MemberContexts.snapshotReceiver(MemberContexts.of(FOLLOWER, wire), incoming, raft.getRef()));
        while (!wire.isEmpty() && sender.isAlive()) {
            PeerMessage message = wire.remove(0);
            if (message instanceof PeerMessage.SnapshotChunk chunk) {
                receiver.run(new SnapshotReceiverCommand.Chunk(LEADER, chunk));
            } else {
                sender.run(new SnapshotSender.Acked((PeerMessage.SnapshotAck) message));
            }
        }
    }
}
