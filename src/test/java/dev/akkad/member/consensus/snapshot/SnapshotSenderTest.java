package dev.akkad.member.consensus.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.PostStop;
import dev.akkad.base.Bytes;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real sender and receiver, with a snapshot that fits into the window and one that does not. */
final class SnapshotSenderTest {
    private static final long LEADER = 1;
    private static final long FOLLOWER = 2;
    private static final long INDEX = 7;
    private static final long TRANSFER = 9;
    private static final RaftCommand DELIVERED = new RaftCommand.SnapshotDelivered(FOLLOWER, TRANSFER, INDEX, 1);
    private static final RaftCommand FAILED = new RaftCommand.SnapshotDelivered(FOLLOWER, TRANSFER, 0, 0);

    private final List<PeerMessage> wire = new ArrayList<>();
    private final MemberContext leader = MemberContexts.of(LEADER, wire);
    private final TestInbox<RaftCommand> raft = TestInbox.create();
    private DataDir data;
    private BehaviorTestKit<SnapshotSender.Command> sender;
    private BehaviorTestKit<SnapshotReceiverCommand> receiver;
    private SnapshotSender.Command silence;
    private long deliveredBytes;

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

        assertThat(raft.getAllReceived()).endsWith(DELIVERED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void aLostBeginningIsSentAgain(int values) throws IOException {
        begin(values);
        wire.clear();

        sender.run(silence);
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(DELIVERED);
    }

    @Test
    void aBrokenConnectionCostsNoByteThatHadArrived() throws IOException {
        begin(40);
        deliver(16);
        wire.clear();

        sender.run(silence);
        sender.run(silence);
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(DELIVERED);
        assertThat(deliveredBytes).isBetween(4_000_000L, 4_010_000L);
    }

    @Test
    void aLostLastAcknowledgementIsRepeated() throws IOException {
        begin(1);
        deliver(1);
        wire.clear();

        sender.run(silence);
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(new RaftCommand.SnapshotReceived(INDEX), DELIVERED);
    }

    @Test
    void aFollowerThatRestartedEndsTheTransferAtTheFirstProbe() throws IOException {
        begin(40);
        deliver(8);
        wire.clear();
        receiver.signal(PostStop.instance());
        startReceiver();

        sender.run(silence);
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(FAILED);
        assertThat(sender.getAllLogEntries())
                .anyMatch(line -> line.message().startsWith("snapshot at 7 to member 2 failed after 1048576 bytes"));
    }

    @Test
    void theRejectionOfAnEarlierTransferIsIgnored() throws IOException {
        begin(40);

        wire.add(0, new PeerMessage.SnapshotAck(INDEX, 0, true, TRANSFER - 1, 0));
        deliverAll();

        assertThat(raft.getAllReceived()).endsWith(DELIVERED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void lossDuplicationAndReorderingDoNotEndATransfer(int seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        begin(40);
        deliver(8);

        for (int turn = 0; turn < 2_000 && sender.isAlive(); turn++) {
            int fault = random.nextInt(10);
            if (wire.isEmpty() || fault == 0) {
                sender.run(silence);
            } else if (fault == 1) {
                wire.remove(0);
            } else if (fault == 2) {
                wire.add(wire.get(0));
            } else if (fault == 3) {
                wire.add(wire.remove(0));
            } else {
                deliver(1);
            }
        }

        assertThat(raft.getAllReceived()).endsWith(DELIVERED);
    }

    private void begin(int values) throws IOException {
        data = DataDir.open(directory);
        data.found(new Identity(1, LEADER, "m"));
        CheckpointStore store = data.openStore();
        leader.machineState().storeOpened(store);
        for (int i = 0; i < values; i++) {
            store.put(MachineStore.Bucket.META, Bytes.utf8("k" + i), Bytes.wrap(new byte[100_000]));
        }
        store.applied(INDEX, 1);
        store.write(store.seal());
        sender = BehaviorTestKit.create(SnapshotSender.create(
                leader.env(),
                leader.machineState(),
                leader.peerState(),
                leader.identities(),
                new SnapshotSender.Order(FOLLOWER, TRANSFER, raft.getRef())));
        sender.runOne();
        Effect.TimerScheduled<?> timer = sender.expectEffectClass(Effect.TimerScheduled.class);
        assertThat(timer.duration())
                .isEqualTo(leader.env().settings().timing().electionTimeout().dividedBy(2));
        silence = (SnapshotSender.Command) timer.msg();
        startReceiver();
    }

    private void startReceiver() {
        MemberPorts.Incoming incoming = new MemberPorts.Incoming() {
            @Override
            public CheckpointStore.Incoming open(long index) throws IOException {
                return data.incoming(index);
            }

            @Override
            public void discard(Set<Long> wanted) {}
        };
        receiver = BehaviorTestKit.create(
                MemberContexts.snapshotReceiver(MemberContexts.of(FOLLOWER, wire), incoming, raft.getRef()));
    }

    private void deliverAll() {
        deliver(Integer.MAX_VALUE);
    }

    private void deliver(int messages) {
        for (int i = 0; i < messages && !wire.isEmpty() && sender.isAlive(); i++) {
            PeerMessage message = wire.remove(0);
            if (message instanceof PeerMessage.SnapshotChunk chunk) {
                deliveredBytes += chunk.data().length();
                receiver.run(new SnapshotReceiverCommand.Chunk(LEADER, chunk));
            } else {
                sender.run(new SnapshotSender.Acked((PeerMessage.SnapshotAck) message));
            }
        }
    }
}
