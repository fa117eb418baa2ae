package dev.akkad.member.consensus.snapshot;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.Bytes;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.health.meter.Milestones;
import dev.akkad.member.health.meter.PeerMeters;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.store.records.CheckpointStore;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Streams a snapshot of the store to one follower that is behind the log, within a {@link SnapshotWindow}. Ends with
 * {@link RaftCommand.SnapshotDelivered}, unless its owner stops it.
 *
 * <p>Chunks are resent only when the follower reports a gap, never because time has passed: on a slow link they are
 * still under way. Silence is met with an empty chunk, which shows the follower the gap if there is one.
 */
public final class SnapshotSender extends AbstractBehavior<SnapshotSender.Command> {
    private static final Duration STORE_LOOK = Duration.ofMillis(10);

    /** How long the store gets to write what is applied. An older snapshot works too: the log holds the rest. */
    private static final Duration STORE_WAIT_MAX = Duration.ofMillis(200);

    public sealed interface Command {}

    private enum Look implements Command {
        AT_STORE,
        NO_LONGER
    }

    public record Acked(PeerMessage.SnapshotAck ack) implements Command {}

    private enum Begin implements Command {
        INSTANCE
    }

    private enum Silence implements Command {
        INSTANCE
    }

    /** @param transfer the id that chunks, acknowledgements and the reports to {@code owner} carry */
    public record Order(long to, long transfer, ActorRef<RaftCommand> owner) {
        public void fail() {
            owner.tell(new RaftCommand.SnapshotDelivered(to, transfer, 0, 0));
        }
    }

    private final MemberEnvironment env;
    private final PeerState peerState;
    private final Identities identities;
    private final Order order;
    private final TimerScheduler<Command> timers;
    private final TransferTiming timing;
    private final CheckpointStore.Snapshot snapshot;
    private final SnapshotWindow window = new SnapshotWindow();
    private final PeerMeters.SnapshotMeters meters;
    private final long startedNanos;
    private long progressNanos;
    private long reportedNanos;
    private @Nullable Bytes ahead;
    private int attempt = 1;

    private boolean isRead;
    private boolean isDelivered;

    public static Behavior<Command> create(
            MemberEnvironment env, MachineState machineState, PeerState peerState, Identities identities, Order order) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Behavior<Command> sending = open(env, machineState, peerState, identities, order);
            long wanted = machineState.appliedIndex();
            if (machineState.store() == null || machineState.durableIndex() >= wanted) {
                return sending;
            }
            machineState.storeSoon();
            timers.startTimerWithFixedDelay(Look.AT_STORE, STORE_LOOK);
            timers.startSingleTimer(Look.NO_LONGER, STORE_WAIT_MAX);
            return Behaviors.receiveMessage(message -> {
                if (message != Look.NO_LONGER && machineState.durableIndex() < wanted) {
                    return Behaviors.same();
                }
                timers.cancelAll();
                return sending;
            });
        }));
    }

    private static Behavior<Command> open(
            MemberEnvironment env, MachineState machineState, PeerState peerState, Identities identities, Order order) {
        return Behaviors.setup(context -> {
            CheckpointStore store = machineState.store();
            try {
                if (store != null) {
                    CheckpointStore.Snapshot snapshot = store.snapshot();
                    return Behaviors.withTimers(timers ->
                            new SnapshotSender(context, timers, env, peerState, identities, order, snapshot).begin());
                }
            } catch (UncheckedIOException e) {
                context.getLog().warn("no snapshot for member {}: {}", Long.toHexString(order.to()), e.toString());
            }
            order.fail();
            return Behaviors.stopped();
        });
    }

    private SnapshotSender(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            MemberEnvironment env,
            PeerState peerState,
            Identities identities,
            Order order,
            CheckpointStore.Snapshot snapshot) {
        super(context);
        this.env = env;
        this.peerState = peerState;
        this.identities = identities;
        this.order = order;
        this.timers = timers;
        this.timing = TransferTiming.of(env.settings().timing());
        this.snapshot = snapshot;
        this.meters = env.meters().peers().sentSnapshots;
        this.startedNanos = now();
        this.progressNanos = startedNanos;
        this.reportedNanos = startedNanos;
    }

    private String peer() {
        return Long.toHexString(order.to());
    }

    private long now() {
        return env.clock().monotonicNanos();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Begin.INSTANCE, this::fillWindow)
                .onMessage(Acked.class, acked -> onAck(acked.ack()))
                .onMessageEquals(Silence.INSTANCE, this::onSilence)
                .onSignal(PostStop.class, stop -> {
                    meters.inFlight.of(peer()).decrement();
                    (isDelivered ? meters.successes : meters.failures)
                            .of(peer())
                            .increment();
                    snapshot.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> begin() {
        getContext().getLog().info("sending snapshot at {} to member {}", snapshot.index(), peer());
        order.owner().tell(new RaftCommand.SnapshotOpened(order.to(), order.transfer(), snapshot.index()));
        meters.inFlight.of(peer()).increment();
        // Deferred, because an actor that stops during setup gets no PostStop and would keep the store open.
        getContext().getSelf().tell(Begin.INSTANCE);
        return this;
    }

    private Behavior<Command> onAck(PeerMessage.SnapshotAck ack) {
        if (ack.index() != snapshot.index() || ack.transfer() != 0 && ack.transfer() != order.transfer()) {
            return this;
        }
        if (ack.rejected()) {
            return fail("the member rejected it");
        }
        if (ack.nextOffset() > window.acknowledged()) {
            window.acknowledge(ack.nextOffset(), now());
            progressNanos = now();
            report();
        }
        if (isRead && window.isEmpty()) {
            return succeed();
        }
        if (ack.gapIn() == attempt) { // the gaps of earlier attempts are being filled
            if (ack.nextOffset() == 0 && window.acknowledged() > 0) {
                return fail("the member no longer has its beginning");
            }
            attempt++;
            window.lost().forEach(this::send);
        }
        return fillWindow();
    }

    private void report() {
        if (now() - reportedNanos >= TransferTiming.REPORT.toNanos()) {
            reportedNanos = now();
            getContext()
                    .getLog()
                    .info(
                            "snapshot at {} to member {}: {} bytes acknowledged, resumed {} times",
                            snapshot.index(),
                            peer(),
                            window.acknowledgedBytes(),
                            attempt - 1);
        }
    }

    private Behavior<Command> fillWindow() {
        timers.startTimerWithFixedDelay(Silence.INSTANCE, timing.probe());
        try {
            if (ahead == null && !isRead) {
                ahead = snapshot.next(SnapshotWindow.PIECE_BYTES_MAX);
            }
            long windowBytesMax =
                    env.heap().plan().snapshotWindowBytes(env.heap().takenBytes());
            while (!isRead && window.hasRoom() && window.bytes() < windowBytesMax) {
                Bytes data = ahead == null ? Bytes.EMPTY : ahead;
                ahead = ahead == null ? null : snapshot.next(SnapshotWindow.PIECE_BYTES_MAX);
                isRead = ahead == null;
                send(window.add(data, isRead, now()));
            }
            return this;
        } catch (UncheckedIOException e) {
            return fail(e.toString());
        }
    }

    private void send(SnapshotWindow.Piece piece) {
        PeerMessage.SnapshotChunk chunk = new PeerMessage.SnapshotChunk(
                snapshot.index(),
                snapshot.term(),
                piece.offset(),
                piece.last(),
                piece.checksum(),
                piece.data(),
                piece.last() ? identities.tokens().issuedUpTo(snapshot.index()) : List.of(),
                order.transfer(),
                attempt);
        peerState.transport().send(order.to(), PeerTransport.Lane.BULK, PeerCodec.encodeChunk(chunk));
    }

    private Behavior<Command> onSilence() {
        Duration patience = timing.stall();
        if (now() - progressNanos >= patience.toNanos()) {
            return fail("no progress for " + patience.toSeconds() + " s");
        }
        send(window.probe(now()));
        return this;
    }

    private Behavior<Command> succeed() {
        isDelivered = true;
        order.owner()
                .tell(new RaftCommand.SnapshotDelivered(
                        order.to(), order.transfer(), snapshot.index(), snapshot.term()));
        long took = now() - startedNanos;
        meters.durations.of(peer()).add(took);
        env.meters().store().snapshots.add(took);
        Milestones.sentSnapshot(snapshot.index(), peer());
        return Behaviors.stopped();
    }

    private Behavior<Command> fail(String reason) {
        getContext()
                .getLog()
                .warn(
                        "snapshot at {} to member {} failed after {} bytes: {}",
                        snapshot.index(),
                        peer(),
                        window.acknowledgedBytes(),
                        reason);
        order.fail();
        return Behaviors.stopped();
    }
}
