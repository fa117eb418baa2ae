package dev.akkad.member.consensus.snapshot;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.consensus.snapshot.SnapshotReceiverCommand.Chunk;
import dev.akkad.member.consensus.snapshot.SnapshotReceiverCommand.Discard;
import dev.akkad.member.health.meter.PeerMeters;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes a leader's snapshot into its own directory, chunk by chunk, one transfer at a time. A newer transfer replaces
 * an older one. A chunk that is out of order is ignored, and its answer tells the sender where to resume; a damaged one
 * ends the transfer.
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

    private static final int ENDED_MAX = 16;

    private enum Timer implements SnapshotReceiverCommand.Internal {
        SPACE_RETRY,
        SILENCE
    }

    private record Key(long from, long index, long id) {
        static Key of(Chunk message) {
            return new Key(
                    message.from(), message.chunk().index(), message.chunk().transfer());
        }

        String peer() {
            return Long.toHexString(from);
        }
    }

    private static final class Transfer {
        private final Key key;
        private final CheckpointStore.Incoming target;
        private final CRC32C checksum = new CRC32C();
        private final long startedNanos;
        private long reportedNanos;
        private long nextOffset;
        private long bytes;

        Transfer(Key key, CheckpointStore.Incoming target, long nowNanos) {
            this.key = key;
            this.target = target;
            this.startedNanos = nowNanos;
            this.reportedNanos = nowNanos;
        }
    }

    /** @param pieces how many the complete snapshot had; 0 = the transfer failed */
    private record Ended(Key key, long pieces) {}

    private final TimerScheduler<SnapshotReceiverCommand> timers;
    private final MemberEnvironment env;
    private final PeerState peerState;
    private final Identities identities;
    private final MemberPorts.Incoming incoming;
    private final ActorRef<RaftCommand> raft;
    private @Nullable Transfer transfer;
    /** The last transfers: their late chunks must not replace the current one, and may need an answer. */
    private final Deque<Ended> ended = new ArrayDeque<>();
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
                .onMessageEquals(Timer.SPACE_RETRY, this::onSpaceRetry)
                .onMessageEquals(Timer.SILENCE, () -> abandon("the sender is silent"))
                .onSignal(PreRestart.class, signal -> abandon("the receiver restarts"))
                .onSignal(PostStop.class, signal -> abandon("the receiver stops"))
                .build();
    }

    private Behavior<SnapshotReceiverCommand> onChunk(Chunk message) {
        if (unanswered != null) {
            unanswered = message;
            return this;
        }
        Key key = Key.of(message);
        try {
            receive(key, message.chunk());
        } catch (NoSpaceException e) {
            getContext().getLog().warn("snapshot waits for space: {}", e.getMessage());
            abandon("no space");
            unanswered = message;
            timers.startSingleTimer(Timer.SPACE_RETRY, spaceRetry);
            spaceRetry = min(spaceRetry.multipliedBy(2), SPACE_RETRY_MAX);
        } catch (IOException e) {
            getContext().getLog().error("cannot receive snapshot at {}", key.index(), e);
            abandon(e.toString());
            reject(key);
        }
        return this;
    }

    private void receive(Key key, PeerMessage.SnapshotChunk chunk) throws IOException {
        for (Ended over : ended) {
            if (over.key().equals(key)) {
                answer(key, over.pieces(), over.pieces() == 0, 0);
                return;
            }
        }
        Transfer current = transfer != null && transfer.key.equals(key) ? transfer : null;
        if (chunk.offset() == 0 && current == null) {
            current = begin(key);
        }
        long expected = current == null ? 0 : current.nextOffset;
        if (current != null && chunk.offset() == expected) {
            write(current, chunk);
        } else {
            answer(key, expected, false, chunk.offset() > expected ? chunk.attempt() : 0);
        }
        if (transfer != null && transfer.key.equals(key)) {
            timers.startSingleTimer(
                    Timer.SILENCE, TransferTiming.of(env.settings().timing()).absence());
        }
    }

    private Transfer begin(Key key) throws IOException {
        abandon("another transfer has begun");
        Transfer begun =
                new Transfer(key, incoming.open(key.index()), env.clock().monotonicNanos());
        transfer = begun;
        meters().inFlight.of(key.peer()).increment();
        getContext().getLog().info("receiving snapshot at {} from member {}", key.index(), key.peer());
        return begun;
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private Behavior<SnapshotReceiverCommand> onSpaceRetry() {
        Chunk refused = unanswered;
        unanswered = null;
        if (refused != null) {
            reject(Key.of(refused));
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

    private void write(Transfer current, PeerMessage.SnapshotChunk chunk) throws IOException {
        current.checksum.update(chunk.data().unsafeArray());
        if ((int) current.checksum.getValue() != chunk.checksum()) {
            abandon("wrong checksum");
            reject(current.key);
            return;
        }
        if (!chunk.data().isEmpty()) {
            current.target.append(chunk.data());
        }
        current.nextOffset++;
        current.bytes += chunk.data().length();
        env.meters().peers().incomingSnapshotBytes.set(current.bytes);
        long now = env.clock().monotonicNanos();
        if (chunk.last()) {
            current.target.complete(chunk.index(), chunk.term());
            end(current, current.nextOffset);
            spaceRetry = SPACE_RETRY;
            measure(current, now);
            whole.add(chunk.index());
            identities.tokens().cameWithSnapshot(chunk.index(), chunk.tokens());
            raft.tell(new RaftCommand.SnapshotReceived(chunk.index()));
            getContext().getLog().info("received snapshot at {} in {} pieces", chunk.index(), current.nextOffset);
        } else if (now - current.reportedNanos >= TransferTiming.REPORT.toNanos()) {
            current.reportedNanos = now;
            getContext()
                    .getLog()
                    .info(
                            "snapshot at {} from member {}: {} bytes written",
                            chunk.index(),
                            current.key.peer(),
                            current.bytes);
        }
        answer(current.key, current.nextOffset, false, 0);
    }

    /** @param receivedNanos when the last chunk was written, before the sync */
    private void measure(Transfer received, long receivedNanos) {
        long now = env.clock().monotonicNanos();
        meters().durations.of(received.key.peer()).add(now - received.startedNanos);
        env.meters().store().snapshotsReceived.add(now - received.startedNanos);
        env.meters().store().snapshotSyncs.add(now - receivedNanos);
    }

    private PeerMeters.SnapshotMeters meters() {
        return env.meters().peers().receivedSnapshots;
    }

    private void reject(Key key) {
        answer(key, 0, true, 0);
    }

    private void answer(Key key, long nextOffset, boolean rejected, int gapIn) {
        PeerMessage ack = new PeerMessage.SnapshotAck(key.index(), nextOffset, rejected, key.id(), gapIn);
        peerState.send(key.from(), ack);
    }

    /** @param pieces 0 = it failed */
    private void end(Transfer over, long pieces) {
        transfer = null;
        env.meters().peers().incomingSnapshotBytes.set(0);
        meters().inFlight.of(over.key.peer()).decrement();
        (pieces > 0 ? meters().successes : meters().failures)
                .of(over.key.peer())
                .increment();
        if (ended.size() == ENDED_MAX) {
            ended.remove();
        }
        ended.add(new Ended(over.key, pieces));
    }

    private Behavior<SnapshotReceiverCommand> abandon(String reason) {
        Transfer current = transfer;
        if (current != null) {
            end(current, 0);
            getContext()
                    .getLog()
                    .warn(
                            "snapshot at {} from member {} failed after {} bytes: {}",
                            current.key.index(),
                            current.key.peer(),
                            current.bytes,
                            reason);
            try {
                current.target.close();
            } catch (IOException e) {
                getContext().getLog().warn("cannot remove an unfinished snapshot", e);
            }
        }
        return this;
    }
}
