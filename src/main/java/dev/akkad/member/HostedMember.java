package dev.akkad.member;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.consensus.JournalMeter;
import dev.akkad.member.consensus.journal.JournalLogs;
import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.membership.recovery.Lookout;
import dev.akkad.member.membership.recovery.RecoverySettings;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.membership.recovery.Sighting.Activity;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.state.DeleteRoom;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.system.Mailboxes;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.records.CheckpointStore;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * One member's actors and the state that outlives them, independent of the host: real threads, disk and remoting
 * ({@link MemberSystem}), an embedded cluster, or the simulation.
 */
public final class HostedMember {
    /**
     * The quantities that {@code QueueLimits} bounds.
     *
     * @param requests unanswered requests, not counting lease requests
     * @param queuedProposals writes that Raft has not taken yet
     */
    public record Backlog(int requests, int queuedProposals, long proposalBytes, long logBytes, long unstoredBytes) {}

    private final MemberContext context;
    private final MemberNode node;
    private final LastWrites lastWrites;

    /**
     * @param spaceLow whether the disk is too full for anything to grow
     * @param ids request ids that no other member and no earlier incarnation of this one has used
     */
    public HostedMember(
            MemberSettings settings, BooleanSupplier spaceLow, Clock clock, LongSupplier ids, RandomGenerator random) {
        this.context = MemberContext.create(settings, spaceLow, clock, ids, random);
        this.node = new MemberNode(context);
        this.lastWrites = new LastWrites(context);
        node.meters().actors().bindClock(clock::monotonicMillis);
    }

    /** The root behavior. It waits for {@link #start}, because the guardian's ports need the running ActorSystem. */
    public static Behavior<GuardianCommand> root() {
        return Behaviors.receive(GuardianCommand.class)
                .onMessage(MemberGuardian.Start.class, MemberGuardian::create)
                .build();
    }

    /**
     * Starts the actors on a system created with {@link #root}. Call it once.
     *
     * @param secrets a cryptographically secure generator
     */
    public void start(
            ActorSystem<GuardianCommand> system,
            JournalLog journal,
            PeerTransport transport,
            MemberPorts ports,
            RandomGenerator secrets) {
        start(system, journal, transport, ports, secrets, supervision(ports));
    }

    /** @param supervision shared with actors that the host has started itself */
    void start(
            ActorSystem<GuardianCommand> system,
            JournalLog journal,
            PeerTransport transport,
            MemberPorts ports,
            RandomGenerator secrets,
            Supervision supervision) {
        JournalLogs.of(system)
                .register(
                        context.env().settings().journalId(),
                        journal,
                        context.env().clock()::monotonicNanos,
                        new JournalMeter(context.env()));
        context.peerState().transport(transport);
        node.attach(system, secrets);
        node.reports.mailboxes(() -> Mailboxes.of(system).waiting());
        system.tell(new MemberGuardian.Start(context, ports, node, supervision));
    }

    /** Creates the supervision for all of this member's actors. */
    Supervision supervision(MemberPorts ports) {
        return new Supervision(
                ports.behaviorDecorator(),
                node.meters().actors(),
                context.env().clock()::monotonicMillis,
                (ending, reason) -> {
                    if (ending == ExitReason.INVARIANT) {
                        // State may be wrong: stop serving now, however long the exit takes.
                        context.inFlight().beginStop();
                    }
                    ports.fatal().accept(ending, reason);
                });
    }

    /**
     * Call before {@link #start}, with what the store holds.
     *
     * @param snapshot as in the identity file
     */
    public void stored(Lineage lineage, long appliedIndex, long snapshot) {
        context.peerState().histories.stored(lineage, appliedIndex, snapshot);
    }

    /**
     * Call before {@link #start}, with a thread that may wait for Jackson to load. The simulation needs none, because
     * its clock stands still meanwhile.
     */
    public void codecThread(Executor thread) {
        context.peerState().codecThread(thread);
    }

    /** Call before {@link #start}. */
    public void witness(Optional<WitnessStore> store) {
        context.peerState().pair.configure(store);
    }

    /** Call before {@link #start}. */
    public void recovery(RecoverySettings settings, Lookout lookout) {
        context.peerState().recovery.configure(settings, lookout);
    }

    /** Call before {@link #start}, if autopilot has found its data damaged. */
    public void markDamaged() {
        context.peerState().recovery.markDamaged();
    }

    /** What it tells whoever wants to replace its cluster. Any thread may ask. */
    public Sighting.Standing standing() {
        PeerHistories histories = context.peerState().histories;
        boolean mayTakeOver = context.raftState().witness().exists()
                && node.pair()
                        .map(PairStatus::state)
                        .filter(state -> state != PairStatus.State.WAITING && state != PairStatus.State.SUSPENDED)
                        .isPresent();
        Activity activity = context.peerState().recovery.isStarting() ? Activity.STARTING : Activity.IDLE;
        if (leader() != 0 || mayTakeOver) {
            activity = Activity.SERVING;
        } else if (context.raftState().mustForceNewCluster()) {
            activity = Activity.FORCING;
        }
        return new Sighting.Standing(histories.announced(histories.lineage()), activity);
    }

    public Inspection inspection() {
        return new Inspection(context, node);
    }

    /** Refuses all further requests. */
    public void stopServing() {
        context.inFlight().beginStop();
        context.inFlight().pending.failAll(EtcdError.STOPPED);
    }

    public MemberNode node() {
        return node;
    }

    public LastWrites lastWrites() {
        return lastWrites;
    }

    /** The term as last published by the actors; cheap enough to read after every message. */
    public long term() {
        return context.raftState().view().term();
    }

    /** The leader as known to this member; 0 = none. */
    public long leader() {
        return context.raftState().view().leader();
    }

    /** Its role and the end of its log, as last published. */
    public LogTail tail() {
        return context.raftState().tail();
    }

    /** The current queue sizes. Only safe for a host that runs all actors on the calling thread. */
    public Backlog backlog() {
        CheckpointStore store = context.machineState().store();
        return new Backlog(
                context.inFlight().pending.size() - context.inFlight().pending.leaseRequests(),
                context.inFlight().proposals.size(),
                context.inFlight().pending.bytes(),
                context.raftState().logBytes(),
                store == null ? 0 : store.pendingBytes());
    }

    /** With what is not yet durable. */
    public long storedBytes() {
        CheckpointStore store = context.machineState().store();
        return store == null ? 0 : store.sizeInUseBytes();
    }

    public void bindDisk(DeleteRoom.Disk disk) {
        context.peerState().deleteRoom.bind(disk);
    }

    MemberContext context() {
        return context;
    }
}
