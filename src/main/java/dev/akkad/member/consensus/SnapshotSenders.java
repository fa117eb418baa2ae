package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.base.Defect;
import dev.akkad.member.auth.Identities;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.protocol.RaftCommand;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.PeerProgress;
import dev.akkad.raft.Raft;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader's snapshot transfers, at most one per follower, and the log entries that they pin. A follower needs the
 * entries after its snapshot; if they were compacted it would need another snapshot at once, and under load it would
 * never catch up. Pinned entries that do not fit in memory go to disk ({@link LogOverflows}).
 */
final class SnapshotSenders {
    private static final DispatcherSelector BLOCKING = DispatcherSelector.fromConfig("akkad.blocking-dispatcher");

    /** Before the snapshot is opened, and after a failure, no entries are pinned. */
    private static final long NOTHING = Long.MAX_VALUE;

    /**
     * @param index of the snapshot
     * @param membership in force at that index
     * @param target once delivered, the index at which the follower has caught up; 0 = still being sent
     */
    private record Transfer(ActorRef<SnapshotSender.Command> sender, long index, Membership membership, long target) {}

    private final ActorContext<RaftCommand> context;
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final PeerState peerState;
    private final Identities identities;
    private final Supervision supervision;
    private final LogOverflows overflows;
    private final SortedMap<Long, Transfer> byPeer = new TreeMap<>();

    SnapshotSenders(
            ActorContext<RaftCommand> context,
            MemberEnvironment env,
            MachineState machineState,
            PeerState peerState,
            Identities identities,
            Supervision supervision) {
        this.context = context;
        this.env = env;
        this.machineState = machineState;
        this.peerState = peerState;
        this.identities = identities;
        this.supervision = supervision;
        this.overflows = new LogOverflows(
                () -> supervision.spawnOnce(
                        context,
                        "overflow",
                        OverflowKeeper.create(machineState, context.getSelf()),
                        BLOCKING,
                        () -> context.getSelf().tell(new RaftMember.FromOverflow(OverflowReply.Plain.LOST))),
                env.settings().timing().electionTimeout().toMillis() / 3,
                env.settings().limits().queues().batchBytes());
    }

    void start(long to) {
        Transfer running = byPeer.get(to);
        if (running != null && running.target() == 0) {
            return;
        }
        ActorRef<SnapshotSender.Command> sender = supervision.spawnOnce(
                context,
                "snapshot-sender",
                SnapshotSender.create(env, machineState, peerState, identities, to, context.getSelf()),
                BLOCKING,
                () -> {
                    if (!Defect.SENDER_UNWATCHED.isOn()) {
                        context.getSelf().tell(new RaftCommand.SnapshotDelivered(to, 0, 0));
                    }
                });
        byPeer.put(to, new Transfer(sender, NOTHING, Membership.NONE, 0));
    }

    /** The sender has opened a snapshot of the store at {@code index}. */
    void opened(long to, long index, Raft raft) {
        if (index >= raft.firstIndex() - 1) {
            Membership membership = raft.membershipAt(index);
            byPeer.computeIfPresent(
                    to, (peer, transfer) -> new Transfer(transfer.sender(), index, membership, transfer.target()));
        }
    }

    void acked(long from, PeerMessage.SnapshotAck ack) {
        Transfer transfer = byPeer.get(from);
        if (transfer != null) {
            transfer.sender().tell(new SnapshotSender.Acked(ack));
        }
    }

    /**
     * Handles the end of a transfer.
     *
     * @return the message that installs the snapshot; null if the transfer failed or the entries after it are gone
     */
    Message.@Nullable InstallSnapshot delivered(RaftCommand.SnapshotDelivered delivered, Raft raft) {
        long to = delivered.to();
        long index = delivered.index();
        Transfer transfer = byPeer.get(to);
        // Index 0 is a failure, or a store that has written nothing yet and so lacks the founding members.
        boolean isOfUse = index > 0 && raft.leader() == raft.id() && overflows.isWholeAfter(index, raft);
        if (transfer == null || transfer.index() != index || !isOfUse) {
            byPeer.remove(to);
            return null;
        }
        byPeer.put(to, new Transfer(transfer.sender(), index, transfer.membership(), raft.lastIndex()));
        return new Message.InstallSnapshot(raft.term(), raft.id(), to, index, delivered.term(), transfer.membership());
    }

    /** @return entries from disk for a follower, null = none */
    Message.@Nullable AppendRequest heard(OverflowReply reply, Raft raft) {
        return overflows.heard(reply, raft);
    }

    /** Index after which entries are still needed, {@link Long#MAX_VALUE} = none is. */
    long neededAfter(Raft raft) {
        if (byPeer.isEmpty()) {
            return NOTHING;
        }
        SortedMap<Long, PeerProgress> progress = raft.progress();
        byPeer.entrySet().removeIf(entry -> isOver(entry.getValue(), progress.get(entry.getKey()), raft));
        long needed = NOTHING;
        for (var entry : byPeer.entrySet()) {
            needed = Math.min(needed, Math.max(entry.getValue().index(), raft.matchIndex(entry.getKey())));
        }
        return needed;
    }

    /** Call before compacting up to {@code upTo}: moves the entries that a follower still needs to disk. */
    void dropping(Raft raft, long upTo) {
        overflows.dropping(raft, Defect.OVERFLOW_DROPPED.isOn() ? NOTHING : neededAfter(raft), upTo);
    }

    /**
     * Requests from disk the entries that followers need next.
     *
     * @return the followers whose response timer restarts
     */
    List<Long> advance(Raft raft) {
        if (byPeer.isEmpty()) {
            return List.of();
        }
        List<Long> waiting = new ArrayList<>();
        byPeer.forEach((to, transfer) -> {
            long match = raft.matchIndex(to);
            boolean isInstalled = transfer.target() > 0 && match >= transfer.index();
            if (isInstalled && overflows.advance(raft, to, match, env.clock().monotonicMillis())) {
                waiting.add(to);
            }
        });
        return waiting;
    }

    private static boolean isOver(Transfer transfer, @Nullable PeerProgress peer, Raft raft) {
        if (transfer.target() == 0) {
            return false; // still being sent; the sender reports the end
        }
        return peer == null
                || !peer.recentlyActive()
                || peer.state() == PeerProgress.State.PROBE
                || peer.match() >= Math.max(transfer.target(), raft.firstIndex() - 1);
    }
}
