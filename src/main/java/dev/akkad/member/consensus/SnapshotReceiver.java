package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.member.auth.Identities;
import dev.akkad.member.codec.PeerCodec;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.meter.PeerMeters;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.protocol.SnapshotReceiverCommand;
import dev.akkad.member.protocol.SnapshotReceiverCommand.Chunk;
import dev.akkad.member.protocol.SnapshotReceiverCommand.Discard;
import dev.akkad.member.remote.PeerTransport;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.member.state.PeerState;
import dev.akkad.store.CheckpointStore;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes a leader's snapshot into its own directory, chunk by chunk, one transfer at a time. A chunk that is damaged or
 * out of order is rejected; a newer transfer replaces an older one.
 *
 * <p>If the disk is full, the transfer is abandoned to free its space. The rejection is delayed with exponential
 * backoff, because the leader starts the next transfer as soon as it receives it.
 *
 * <p>RaftMember is notified of a complete snapshot before the leader is, so it knows the snapshot when InstallSnapshot
 * arrives. RaftMember also decides when obsolete snapshots are deleted.
 */
public final class SnapshotReceiver extends AbstractBehavior<SnapshotReceiverCommand> {
    private static final Duration SPACE_RETRY = Duration.ofSeconds(1);
    private static final Duration SPACE_RETRY_MAX = Duration.ofSeconds(8);

    private enum SpaceRetry implements SnapshotReceiverCommand.Internal {
        INSTANCE
    }

    private record Transfer(
            long from, long index, CheckpointStore.Incoming target, CRC32C checksum, long startedNanos) {
        String peer() {
            return Long.toHexString(from);
        }
    }

    private final TimerScheduler<SnapshotReceiverCommand> timers;
    private final MemberEnvironment env;
    private final PeerState peerState;
    private final Identities identities;
    private final MemberPorts.Incoming incoming;
    private final ActorRef<RaftCommand> raft;
    private @Nullable Transfer transfer;
    private long nextOffset;
    /**
     * Indexes of the complete snapshots in arrival order, starting with the last one that RaftMember is known to have
     * seen. RaftMember may install a later one while its {@link Discard} is in transit, so this list survives restarts.
     */
    private final List<Long> whole;
    /** The latest chunk of a transfer that ran out of space, while its rejection is delayed. */
    private @Nullable Chunk unanswered;

    private Duration spaceRetry = SPACE_RETRY;

    public static Behavior<SnapshotReceiverCommand> create(
            MemberEnvironment env,
            PeerState peerState,
            Identities identities,
            MemberPorts.Incoming incoming,
            ActorRef<RaftCommand> raft) {
        List<Long> whole = new ArrayList<>();
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new SnapshotReceiver(context, timers, env, peerState, identities, incoming, raft, whole)));
    }

    private SnapshotReceiver(
            ActorContext<SnapshotReceiverCommand> context,
            TimerScheduler<SnapshotReceiverCommand> timers,
            MemberEnvironment env,
            PeerState peerState,
            Identities identities,
            MemberPorts.Incoming incoming,
            ActorRef<RaftCommand> raft,
            List<Long> whole) {
        super(context);
        this.whole = whole;
        this.timers = timers;
        this.env = env;
        this.peerState = peerState;
        this.identities = identities;
        this.incoming = incoming;
        this.raft = raft;
    }

    @Override
    public Receive<SnapshotReceiverCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Chunk.class, this::onChunk)
                .onMessage(Discard.class, this::onDiscard)
                .onMessageEquals(SpaceRetry.INSTANCE, this::onSpaceRetry)
                .onSignal(PreRestart.class, signal -> abandon())
                .onSignal(PostStop.class, signal -> abandon())
                .build();
    }

    private Behavior<SnapshotReceiverCommand> onChunk(Chunk message) {
        if (unanswered != null) {
            unanswered = message;
            return this;
        }
        PeerMessage.SnapshotChunk chunk = message.chunk();
        try {
            if (chunk.offset() == 0) {
                abandon();
                transfer = new Transfer(
                        message.from(),
                        chunk.index(),
                        incoming.open(chunk.index()),
                        new CRC32C(),
                        env.clock().monotonicNanos());
                meters().inFlight.of(transfer.peer()).increment();
                nextOffset = 0;
            }
            ack(message.from(), chunk.index(), !write(message.from(), chunk));
        } catch (NoSpaceException e) {
            getContext().getLog().warn("snapshot waits for space: {}", e.getMessage());
            abandon();
            unanswered = message;
            timers.startSingleTimer(SpaceRetry.INSTANCE, spaceRetry);
            spaceRetry = min(spaceRetry.multipliedBy(2), SPACE_RETRY_MAX);
        } catch (IOException e) {
            getContext().getLog().error("cannot receive snapshot at {}", chunk.index(), e);
            abandon();
            ack(message.from(), chunk.index(), true);
        }
        return this;
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private Behavior<SnapshotReceiverCommand> onSpaceRetry() {
        Chunk refused = unanswered;
        unanswered = null;
        if (refused != null) {
            ack(refused.from(), refused.chunk().index(), true);
        }
        return this;
    }

    private Behavior<SnapshotReceiverCommand> onDiscard(Discard discard) {
        whole.subList(0, Math.max(0, whole.indexOf(discard.wanted()))).clear();
        Set<Long> wanted = new TreeSet<>(whole);
        wanted.add(discard.wanted());
        try {
            incoming.discard(wanted);
        } catch (IOException e) {
            getContext().getLog().warn("cannot delete obsolete snapshots", e);
        }
        return this;
    }

    private boolean write(long from, PeerMessage.SnapshotChunk chunk) throws IOException {
        Transfer current = transfer;
        if (current == null
                || current.from() != from
                || current.index() != chunk.index()
                || nextOffset != chunk.offset()) {
            return false;
        }
        current.checksum().update(chunk.data().unsafeArray());
        if ((int) current.checksum().getValue() != chunk.checksum()) {
            abandon();
            return false;
        }
        if (!chunk.data().isEmpty()) {
            current.target().append(chunk.data());
        }
        nextOffset++;
        if (chunk.last()) {
            long received = env.clock().monotonicNanos();
            current.target().complete(chunk.index(), chunk.term());
            transfer = null;
            spaceRetry = SPACE_RETRY;
            measure(current, received);
            whole.add(chunk.index());
            identities.tokens().cameWithSnapshot(chunk.index(), chunk.tokens());
            raft.tell(new RaftCommand.SnapshotReceived(chunk.index()));
            getContext().getLog().info("received snapshot at {} in {} pieces", chunk.index(), nextOffset);
        }
        return true;
    }

    /** @param receivedNanos when the last chunk was written, before the sync */
    private void measure(Transfer received, long receivedNanos) {
        long now = env.clock().monotonicNanos();
        meters().inFlight.of(received.peer()).decrement();
        meters().successes.of(received.peer()).increment();
        meters().durations.of(received.peer()).add(now - received.startedNanos());
        env.meters().store().snapshotsReceived.add(now - received.startedNanos());
        env.meters().store().snapshotSyncs.add(now - receivedNanos);
    }

    private PeerMeters.SnapshotMeters meters() {
        return env.meters().peers().receivedSnapshots;
    }

    private void ack(long to, long index, boolean rejected) {
        peerState
                .transport()
                .send(
                        to,
                        PeerTransport.Lane.RAFT,
                        PeerCodec.encode(new PeerMessage.SnapshotAck(index, nextOffset, rejected)));
    }

    private Behavior<SnapshotReceiverCommand> abandon() {
        if (transfer != null) {
            meters().inFlight.of(transfer.peer()).decrement();
            meters().failures.of(transfer.peer()).increment();
            try {
                transfer.target().close();
            } catch (IOException e) {
                getContext().getLog().warn("cannot remove an unfinished snapshot", e);
            }
            transfer = null;
        }
        return this;
    }
}
