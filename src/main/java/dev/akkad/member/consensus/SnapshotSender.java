package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.base.Bytes;
import dev.akkad.member.Milestones;
import dev.akkad.member.auth.Identities;
import dev.akkad.member.codec.PeerCodec;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.meter.PeerMeters;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.remote.PeerTransport;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerState;
import dev.akkad.store.CheckpointStore;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Streams a snapshot of the store to one follower that is behind the log, with at most {@link #WINDOW} unacknowledged
 * chunks. Ends with {@link RaftCommand.SnapshotDelivered}. Chunks are never resent: a lost one fails the transfer, and
 * Raft starts another.
 */
final class SnapshotSender extends AbstractBehavior<SnapshotSender.Command> {
    private static final int PIECE_BYTES_MAX = 256 * 1024;
    private static final int WINDOW = 8;

    /** Election timeouts without an answer after which the transfer is given up. */
    private static final int SILENCES_MAX = 10;

    private static final Duration STORE_LOOK = Duration.ofMillis(10);

    /** How long the store gets to write what is applied. An older snapshot works too: the log holds the rest. */
    private static final Duration STORE_WAIT_MAX = Duration.ofMillis(200);

    sealed interface Command {}

    private enum Look implements Command {
        AT_STORE,
        NO_LONGER
    }

    record Acked(PeerMessage.SnapshotAck ack) implements Command {}

    private enum Begin implements Command {
        INSTANCE
    }

    private enum Silence implements Command {
        INSTANCE
    }

    private final MemberEnvironment env;
    private final PeerState peerState;
    private final Identities identities;
    private final long to;
    private final ActorRef<RaftCommand> owner;
    private final TimerScheduler<Command> timers;
    private final CheckpointStore.Snapshot snapshot;
    private final CRC32C checksum = new CRC32C();
    private @Nullable Bytes ahead;
    private long sent;
    private int silences;
    private boolean complete;
    private final PeerMeters.SnapshotMeters meters;
    private long startedNanos;

    static Behavior<Command> create(
            MemberEnvironment env,
            MachineState machineState,
            PeerState peerState,
            Identities identities,
            long to,
            ActorRef<RaftCommand> owner) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            Behavior<Command> sending = open(env, machineState, peerState, identities, to, owner);
            long wanted = machineState.appliedIndex;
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
            MemberEnvironment env,
            MachineState machineState,
            PeerState peerState,
            Identities identities,
            long to,
            ActorRef<RaftCommand> owner) {
        return Behaviors.setup(context -> {
            CheckpointStore store = machineState.store();
            try {
                if (store != null) {
                    CheckpointStore.Snapshot snapshot = store.snapshot();
                    return Behaviors.withTimers(timers -> new SnapshotSender(
                                    context, timers, env, peerState, identities, to, owner, snapshot)
                            .begin());
                }
            } catch (UncheckedIOException e) {
                context.getLog().warn("no snapshot for member {}: {}", Long.toHexString(to), e.toString());
            }
            owner.tell(new RaftCommand.SnapshotDelivered(to, 0, 0));
            return Behaviors.stopped();
        });
    }

    private SnapshotSender(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            MemberEnvironment env,
            PeerState peerState,
            Identities identities,
            long to,
            ActorRef<RaftCommand> owner,
            CheckpointStore.Snapshot snapshot) {
        super(context);
        this.env = env;
        this.peerState = peerState;
        this.identities = identities;
        this.to = to;
        this.owner = owner;
        this.timers = timers;
        this.snapshot = snapshot;
        this.meters = env.meters().peers().sentSnapshots;
    }

    private String peer() {
        return Long.toHexString(to);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Begin.INSTANCE, () -> send(0))
                .onMessage(Acked.class, this::onAcked)
                .onMessageEquals(Silence.INSTANCE, this::onSilence)
                .onSignal(PostStop.class, stop -> {
                    meters.inFlight.of(peer()).decrement();
                    snapshot.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> begin() {
        getContext().getLog().info("sending snapshot at {} to member {}", snapshot.index(), Long.toHexString(to));
        owner.tell(new RaftCommand.SnapshotOpened(to, snapshot.index()));
        startedNanos = env.clock().monotonicNanos();
        meters.inFlight.of(peer()).increment();
        // Deferred, because an actor that stops during setup gets no PostStop and would keep the store open.
        getContext().getSelf().tell(Begin.INSTANCE);
        return this;
    }

    private Behavior<Command> onAcked(Acked message) {
        PeerMessage.SnapshotAck ack = message.ack();
        if (ack.index() != snapshot.index()) {
            return this;
        }
        if (ack.rejected()) {
            return end(0);
        }
        if (complete && ack.nextOffset() == sent) {
            return end(snapshot.index());
        }
        return send(ack.nextOffset());
    }

    /** A read error fails the transfer, and RaftMember is notified. */
    private Behavior<Command> send(long written) {
        try {
            sendPieces(written);
            return this;
        } catch (UncheckedIOException e) {
            getContext().getLog().warn("cannot send snapshot at {}: {}", snapshot.index(), e.toString());
            return end(0);
        }
    }

    private void sendPieces(long written) {
        silences = 0;
        timers.startTimerWithFixedDelay(
                Silence.INSTANCE, env.settings().timing().electionTimeout());
        if (ahead == null && sent == 0) {
            ahead = snapshot.next(PIECE_BYTES_MAX);
        }
        while (!complete && sent - written < WINDOW) {
            Bytes piece = ahead == null ? Bytes.EMPTY : ahead;
            ahead = ahead == null ? null : snapshot.next(PIECE_BYTES_MAX);
            complete = ahead == null;
            sendPiece(sent++, complete, piece);
        }
    }

    private void sendPiece(long offset, boolean isLast, Bytes piece) {
        checksum.update(piece.unsafeArray());
        PeerMessage chunk = new PeerMessage.SnapshotChunk(
                snapshot.index(),
                snapshot.term(),
                offset,
                isLast,
                (int) checksum.getValue(),
                piece,
                isLast ? identities.tokens().issuedUpTo(snapshot.index()) : List.of());
        peerState.transport().send(to, PeerTransport.Lane.BULK, PeerCodec.encode(chunk));
    }

    /**
     * Probes the follower with an empty chunk. A follower that has restarted or missed a chunk rejects it at once; one
     * that is merely slow acknowledges the earlier chunks first.
     */
    private Behavior<Command> onSilence() {
        if (++silences == SILENCES_MAX) {
            return end(0);
        }
        sendPiece(complete ? sent : sent++, false, Bytes.EMPTY);
        return this;
    }

    private Behavior<Command> end(long index) {
        owner.tell(new RaftCommand.SnapshotDelivered(to, index, snapshot.term()));
        (index > 0 ? meters.successes : meters.failures).of(peer()).increment();
        if (index > 0) {
            long took = env.clock().monotonicNanos() - startedNanos;
            meters.durations.of(peer()).add(took);
            env.meters().store().snapshots.add(took);
            Milestones.sentSnapshot(index, peer());
        }
        return Behaviors.stopped();
    }
}
