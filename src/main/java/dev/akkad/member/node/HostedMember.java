package dev.akkad.member.node;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.EtcdError;
import dev.akkad.member.Clock;
import dev.akkad.member.ExitReason;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.consensus.JournalMeter;
import dev.akkad.member.journal.JournalLogs;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.remote.PeerTransport;
import dev.akkad.member.state.MemberPorts;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.store.CheckpointStore;
import dev.akkad.store.journal.JournalLog;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * One member's actors and what outlives them, wired to whatever world hosts them: an ActorSystem on real threads with
 * disk and remoting ({@link MemberSystem}), or a simulated one.
 */
public final class HostedMember {
    /** How often {@link #refuseOverdue} is due. */
    public static final Duration OVERDUE_INTERVAL = Timeouts.INTERVAL;

    /**
     * What {@code QueueLimits} bounds.
     *
     * @param requests unanswered, but for those about leases
     * @param queuedProposals writes that Raft has not taken yet
     */
    public record Backlog(int requests, int queuedProposals, long proposalBytes, long logBytes, long unstoredBytes) {}

    private final MemberContext context;
    private final MemberNode node;

    /**
     * @param spaceLow whether the disk has so little space left that nothing may grow
     * @param ids request ids that no other member and no earlier life of this one has used
     */
    public HostedMember(
            MemberSettings settings, BooleanSupplier spaceLow, Clock clock, LongSupplier ids, RandomGenerator random) {
        this.context = MemberContext.create(settings, spaceLow, clock, ids, random);
        this.node = new MemberNode(context);
    }

    /** The guardian needs what can only be made with the ActorSystem: it begins when {@link #start} tells it to. */
    public static Behavior<GuardianCommand> root() {
        return Behaviors.receive(GuardianCommand.class)
                .onMessage(
                        MemberGuardian.Start.class,
                        start ->
                                MemberGuardian.create(start.member(), start.ports(), start.node(), start.supervision()))
                .build();
    }

    /**
     * Starts the actors on a system made with {@link #root}; again on a new one when the former has ended.
     *
     * @param secrets chance that nobody can predict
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
        system.tell(new MemberGuardian.Start(context, ports, node, supervision));
    }

    /** For the actors of one ActorSystem. */
    Supervision supervision(MemberPorts ports) {
        return new Supervision(ports.behaviorDecorator(), context.env().clock()::monotonicMillis, (ending, reason) -> {
            if (ending == ExitReason.INVARIANT) {
                context.inFlight().stopping =
                        true; // clients are told nothing that may be wrong, however long the end takes
            }
            ports.fatal().accept(ending, reason);
        });
    }

    /** Has a system end for which another one is to come: requests wait for it, watch streams are resumed there. */
    public void retire(ActorSystem<GuardianCommand> system) {
        node.endWatches(EtcdError.LEADER_CHANGED);
        system.tell(GuardianCommand.Retire.INSTANCE);
    }

    public MemberNode node() {
        return node;
    }

    /** As its actors have last told; cheap enough to look after every message. */
    public long term() {
        return context.raftState().view.term();
    }

    /** Who leads, as this member knows; 0 = nobody. */
    public long leader() {
        return context.raftState().view.leader();
    }

    /** Refuses requests that have waited too long; for the time between two actor systems, when no actor does. */
    public void refuseOverdue() {
        context.inFlight().pending.putBackAll();
        Timeouts.refuseOverdue(context.env(), context.raftState(), context.inFlight());
    }

    /** What waits here now. Only for a host that runs all actors on the calling thread. */
    public Backlog backlog() {
        CheckpointStore store = context.machineState().store();
        return new Backlog(
                context.inFlight().pending.size() - context.inFlight().pending.leaseRequests(),
                context.inFlight().proposals.size(),
                context.inFlight().pending.bytes(),
                context.raftState().logBytes,
                store == null ? 0 : store.pendingBytes());
    }

    MemberContext context() {
        return context;
    }
}
