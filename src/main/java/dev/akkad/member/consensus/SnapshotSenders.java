package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.member.consensus.snapshot.SnapshotSender;
import dev.akkad.member.consensus.snapshot.TransferTiming;
import dev.akkad.member.membership.Replicas;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.raft.Input;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.PeerProgress;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's snapshot transfers, at most one per follower, and the log entries that they pin. A follower needs the
 * entries after its snapshot; if they were compacted it would need another snapshot at once, and under load it would
 * never catch up. Pinned entries that do not fit in memory go to disk ({@link LogOverflows}).
 *
 * <p>A transfer lasts until the follower has loaded the store and caught up. It outlives a time without a leader,
 * because the same member may be elected again.
 *
 * <p>Replicas take turns, and begin only while no other snapshot is being sent. No other member ever waits.
 */
final class SnapshotSenders {
    private static final DispatcherSelector BLOCKING = DispatcherSelector.fromConfig("akkad.blocking-dispatcher");

    /** Before the snapshot is opened, and after a failure, no entries are pinned. */
    private static final long NOTHING = Long.MAX_VALUE;

    /** A follower that neither installs a snapshot nor says that it has lost it is asked this often. */
    private static final int INSTALLS_MAX = 5;

    /** Nobody waits for a receiver that has been silent for this many election timeouts. */
    private static final int TURN_ELECTIONS = 3;

    private static final class Transfer {
        private final long to;
        private final long id;
        /** Null once the snapshot is delivered. */
        private @Nullable ActorRef<SnapshotSender.Command> sender;

        private long index = NOTHING;
        private long term;
        /** In force at {@link #index}. */
        private Membership membership = Membership.NONE;

        private int installs;
        /** The follower's highest match index; Raft forgets it at an election. */
        private long match;
        /** The end of the log when the snapshot was delivered. */
        private long target;

        /** When the follower was last known not to have installed the snapshot. */
        private long uninstalledMillis;

        private long progressMillis;

        Transfer(long to, long id, ActorRef<SnapshotSender.Command> sender) {
            this.to = to;
            this.id = id;
            this.sender = sender;
        }

        boolean awaitsInstall() {
            return sender == null && match < index;
        }
    }

    private final ActorContext<RaftCommand> context;
    private final RaftMember.Shared shared;
    private final MemberEnvironment env;
    private final Supervision supervision;
    private final Raft raft;
    private final Consumer<Input> step;
    private final Outbox outbox;
    private final TransferTiming timing;
    private final LogOverflows overflows;
    private final SortedMap<Long, Transfer> byPeer = new TreeMap<>();
    private final Replicas replicas;
    /** The replicas that wait for their turn, in order. */
    private final Set<Long> waiting = new LinkedHashSet<>();

    private long overflowAfter = NOTHING;

    /** @param step passes an input to {@code raft} and carries out the result */
    SnapshotSenders(
            ActorContext<RaftCommand> context,
            RaftMember.Shared shared,
            Supervision supervision,
            Raft raft,
            Consumer<Input> step,
            Outbox outbox) {
        this.context = context;
        this.shared = shared;
        this.env = shared.env();
        this.supervision = supervision;
        this.raft = raft;
        this.step = step;
        this.outbox = outbox;
        this.replicas = new Replicas(raft, shared.peerState().replicas);
        this.timing = TransferTiming.of(env.settings().timing());
        this.overflows = new LogOverflows(
                () -> supervision.spawnOnce(
                        context,
                        "overflow",
                        OverflowKeeper.create(shared.machineState(), context.getSelf()),
                        BLOCKING,
                        () -> context.getSelf().tell(OverflowKeeper.Plain.LOST)),
                env.settings().limits().queues().batchBytes());
    }

    /** Raft needs a snapshot for {@code to}. If one is there already, only its InstallSnapshot is repeated. */
    void start(long to) {
        Transfer known = byPeer.get(to);
        if (known != null && known.sender != null) {
            return;
        }
        if (known != null && known.awaitsInstall()) {
            install(known);
            return;
        }
        if (replicas.mayContain(to) && (isSending() || !waiting.isEmpty())) {
            byPeer.remove(to);
            waiting.add(to);
        } else {
            send(to);
        }
    }

    private boolean isSending() {
        return byPeer.values().stream().anyMatch(transfer -> transfer.sender != null && !isSilent(transfer.to));
    }

    private boolean isSilent(long peer) {
        return raft.silentTicks(peer)
                > (long) TURN_ELECTIONS * env.settings().timing().electionTicks();
    }

    private void reviewWaiting(long to) {
        PeerProgress progress = raft.progress().get(to);
        if (progress == null || progress.state() != PeerProgress.State.SNAPSHOT) {
            waiting.remove(to);
        } else if (!replicas.mayContain(to) || !isSending() && !isSilent(to)) {
            send(to);
        }
    }

    private void send(long to) {
        waiting.remove(to);
        for (Transfer other : List.copyOf(byPeer.values())) {
            if (other.sender != null && replicas.contains(other.to) && isSilent(other.to)) {
                giveUp(other, "it is silent, and another member needs a snapshot");
            }
        }
        SnapshotSender.Order order = new SnapshotSender.Order(to, env.nextId(), context.getSelf());
        ActorRef<SnapshotSender.Command> sender = supervision.spawnOnce(
                context,
                "snapshot-sender",
                SnapshotSender.create(env, shared.machineState(), shared.peerState(), shared.identities(), order),
                BLOCKING,
                order::fail);
        byPeer.put(to, new Transfer(to, order.transfer(), sender));
    }

    private @Nullable Transfer find(long to, long id) {
        Transfer transfer = byPeer.get(to);
        return transfer != null && transfer.id == id ? transfer : null;
    }

    void opened(RaftCommand.SnapshotOpened opened) {
        Transfer transfer = find(opened.to(), opened.transfer());
        if (transfer == null) {
            return;
        }
        if (opened.index() < raft.firstIndex() - 1) {
            giveUp(transfer, "the entries after it are gone");
        } else {
            transfer.index = opened.index();
            transfer.membership = raft.membershipAt(opened.index());
        }
    }

    void acked(long from, PeerMessage.SnapshotAck ack) {
        Transfer transfer = byPeer.get(from);
        if (transfer == null) {
            return;
        }
        if (transfer.sender != null) {
            transfer.sender.tell(new SnapshotSender.Acked(ack));
        } else if (transfer.awaitsInstall() && ack.equals(PeerMessage.SnapshotAck.missing(transfer.index))) {
            giveUp(transfer, "the member no longer has it");
        }
    }

    /** On a follower: tells the leader that repeating {@code install} is of no use. */
    void refuse(Message.InstallSnapshot install) {
        PeerMessage missing = PeerMessage.SnapshotAck.missing(install.index());
        shared.peerState().send(install.from(), missing);
    }

    void delivered(RaftCommand.SnapshotDelivered delivered) {
        Transfer transfer = find(delivered.to(), delivered.transfer());
        if (transfer == null) {
            return;
        }
        transfer.sender = null;
        // Index 0 is a failure, or a store that has written nothing yet and so lacks the founding members.
        if (delivered.index() == 0) {
            fail(transfer);
            return;
        }
        transfer.term = delivered.term();
        transfer.target = raft.lastIndex();
        transfer.progressMillis = env.clock().monotonicMillis();
        install(transfer);
    }

    private void install(Transfer transfer) {
        if (!overflows.isWholeAfter(transfer.index, raft)) {
            giveUp(transfer, "the entries after it are gone");
        } else if (transfer.installs == INSTALLS_MAX) {
            giveUp(transfer, "the member does not install it");
        } else if (raft.leader() == raft.id()) {
            transfer.installs++;
            outbox.addAll(List.of(new Message.InstallSnapshot(
                    raft.term(), raft.id(), transfer.to, transfer.index, transfer.term, transfer.membership)));
            step.accept(new Input.SnapshotSent(transfer.to, true));
        }
    }

    private void giveUp(Transfer transfer, String reason) {
        context.getLog().warn("gave up the snapshot for member {}: {}", Long.toHexString(transfer.to), reason);
        if (transfer.sender != null) {
            context.stop(transfer.sender);
        }
        fail(transfer);
    }

    private void fail(Transfer transfer) {
        byPeer.remove(transfer.to);
        step.accept(new Input.SnapshotSent(transfer.to, false));
    }

    void read(Step.OverflowNeeded needed) {
        overflows.read(needed.to(), needed.after(), raft);
    }

    void heard(OverflowKeeper.Reply reply) {
        Input.OverflowRead read = overflows.heard(reply);
        announceOverflow();
        if (read != null) {
            step.accept(read);
        }
    }

    private void announceOverflow() {
        if (overflowAfter != overflows.keptAfter(raft)) {
            overflowAfter = overflows.keptAfter(raft);
            step.accept(new Input.Overflowed(overflowAfter));
        }
    }

    /** Index after which entries are still needed, {@link Long#MAX_VALUE} = none is. */
    long neededAfter() {
        return neededAfter(true);
    }

    /** The same without replicas, whose entries go to disk whenever the log is trimmed. */
    long neededInMemoryAfter() {
        return neededAfter(false);
    }

    private long neededAfter(boolean withReplicas) {
        long needed = NOTHING;
        for (Transfer transfer : byPeer.values()) {
            if (withReplicas || !replicas.contains(transfer.to)) {
                needed = Math.min(needed, Math.max(transfer.index, transfer.match));
            }
        }
        return needed;
    }

    /** Call before compacting up to {@code upTo}: moves the entries that a follower still needs to disk. */
    void dropping(long upTo) {
        overflows.dropping(raft, neededAfter(), upTo);
        announceOverflow();
    }

    /** Notes the followers' progress, and ends the transfers that are done or of no more use. Call in every turn. */
    void review() {
        if (!byPeer.isEmpty()) {
            List.copyOf(byPeer.values()).forEach(this::review);
        }
        if (byPeer.isEmpty() && overflowAfter != NOTHING) {
            overflows.stop();
        }
        if (!waiting.isEmpty()) {
            List.copyOf(waiting).forEach(this::reviewWaiting);
        }
        announceOverflow();
    }

    private void review(Transfer transfer) {
        long now = env.clock().monotonicMillis();
        if (transfer.sender != null || transfer.awaitsInstall()) {
            transfer.uninstalledMillis = now;
        }
        if (raft.matchIndex(transfer.to) > transfer.match || transfer.match >= raft.lastIndex()) {
            transfer.match = Math.max(transfer.match, raft.matchIndex(transfer.to));
            transfer.progressMillis = now;
        }
        boolean hasCaughtUp = transfer.sender == null && transfer.match >= Math.max(transfer.target, keptAnywayAfter());
        String futility = futility(transfer, now);
        if (hasCaughtUp && (hasLoaded(transfer, now) || futility != null)) {
            byPeer.remove(transfer.to);
        } else if (futility != null) {
            giveUp(transfer, futility);
        }
    }

    /** A follower acknowledges entries while it loads the store, and may yet pause or run out of room for them. */
    private boolean hasLoaded(Transfer transfer, long nowMillis) {
        long sinceMillis = nowMillis - transfer.uninstalledMillis;
        int heartbeatTicks = env.settings().timing().heartbeatTicks();
        boolean hasAnsweredSince =
                sinceMillis > millis(2L * heartbeatTicks) && raft.silentTicks(transfer.to) <= heartbeatTicks;
        return hasAnsweredSince && !raft.isLoading(transfer.to);
    }

    private long millis(long ticks) {
        return ticks * env.settings().timing().tick().toMillis();
    }

    /** The index after which the log keeps its entries for any follower. */
    private long keptAnywayAfter() {
        long reserve = env.settings().limits().catchUpEntries();
        return Math.max(raft.firstIndex() - 1, raft.committed() - reserve);
    }

    /** Why nothing more should be sent or kept for a transfer; null if it should. */
    private @Nullable String futility(Transfer transfer, long nowMillis) {
        if (raft.leader() != 0 && raft.leader() != raft.id()) {
            return "another member leads";
        }
        if (raft.leader() == raft.id() && !raft.progress().containsKey(transfer.to)) {
            return "it was removed";
        }
        if (transfer.match >= transfer.index && outbox.undeliverable(transfer.to) == transfer.match + 1) {
            return "it cannot take entry " + (transfer.match + 1);
        }
        if (!overflows.isWholeAfter(Math.max(transfer.index, transfer.match), raft)) {
            return "the entries after it are gone";
        }
        long silentMillis = millis(raft.silentTicks(transfer.to));
        if (silentMillis >= timing.absence().toMillis()) {
            return "it has been silent for " + timing.absence().toSeconds() + " s";
        }
        if (transfer.sender == null
                && nowMillis - transfer.progressMillis >= timing.stall().toMillis()) {
            return "it has made no progress for " + timing.stall().toSeconds() + " s";
        }
        return null;
    }
}
