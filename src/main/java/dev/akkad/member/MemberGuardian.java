package dev.akkad.member;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.akkad.base.HeapTooSmallException;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.client.calls.Timeouts;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.RaftMember;
import dev.akkad.member.consensus.pair.PairKeeper;
import dev.akkad.member.consensus.snapshot.SnapshotReceiver;
import dev.akkad.member.consensus.snapshot.SnapshotReceiverCommand;
import dev.akkad.member.consensus.state.MutableRaftState;
import dev.akkad.member.health.ReportExchange;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.health.meter.Milestones;
import dev.akkad.member.keyspace.KeyspaceActor;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import dev.akkad.member.keyspace.corruption.CorruptionChecks;
import dev.akkad.member.keyspace.corruption.Scrubber;
import dev.akkad.member.keyspace.maintenance.AutoCompactor;
import dev.akkad.member.keyspace.maintenance.IndexCacheKeeper;
import dev.akkad.member.keyspace.maintenance.ReclaimCommand;
import dev.akkad.member.keyspace.maintenance.SnapshotStreams;
import dev.akkad.member.keyspace.maintenance.SpaceMonitor;
import dev.akkad.member.keyspace.maintenance.SpaceReclaimer;
import dev.akkad.member.keyspace.read.MachineHistory;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.keyspace.state.MutableMachineState;
import dev.akkad.member.lease.LeaseManager;
import dev.akkad.member.membership.ForwarderCommand;
import dev.akkad.member.membership.MembershipChangeForwarder;
import dev.akkad.member.membership.autopilot.Autopilot;
import dev.akkad.member.membership.autopilot.PreferredLeader;
import dev.akkad.member.peer.ForcedRemoval;
import dev.akkad.member.peer.PeerProbe;
import dev.akkad.member.peer.PeerRouter;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.GuardianCommand.AdoptSnapshot;
import dev.akkad.member.runtime.protocol.GuardianCommand.Defragment;
import dev.akkad.member.runtime.protocol.GuardianCommand.DiscardSnapshots;
import dev.akkad.member.runtime.protocol.GuardianCommand.Fatal;
import dev.akkad.member.runtime.protocol.GuardianCommand.FromPeer;
import dev.akkad.member.runtime.protocol.GuardianCommand.KeyspaceStarted;
import dev.akkad.member.runtime.protocol.GuardianCommand.LeadershipChanged;
import dev.akkad.member.runtime.protocol.GuardianCommand.LeasesStarted;
import dev.akkad.member.runtime.protocol.GuardianCommand.MembersChanged;
import dev.akkad.member.runtime.protocol.GuardianCommand.OpenSnapshotStream;
import dev.akkad.member.runtime.protocol.GuardianCommand.RaftStarted;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.watch.WatchSessions;
import dev.akkad.member.watch.WatchSettings;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The root actor of a member. It spawns and supervises the others, owns the store, and notifies each actor when one
 * that it depends on has restarted.
 *
 * <pre>
 * MemberGuardian ─┬─ raft ── journal        restart together, rebuilt from the journal
 *                 ├─ keyspace ── store-writer  rebuilt from the store
 *                 ├─ leases                 rebuilt from the machine's leases
 *                 ├─ watch-N                one per client stream, resumes by revision
 *                 ├─ reader-N, snapshots, publisher, compactor, timeouts, space, scrubber, index-cache
 *                 ├─ reclaimer              retries
 *                 ├─ checks                 repeats the comparison
 *                 ├─ autopilot              decides again from the replicated state
 *                 ├─ pair                   only with a witness, which it checks again
 *                 ├─ peer-probe             pings the peers again
 *                 └─ membership             forwards its changes again
 * </pre>
 *
 * <p>{@link Supervision} decides what happens when one of them fails. An unwritable or damaged disk stops the member.
 */
public final class MemberGuardian extends AbstractBehavior<GuardianCommand> {
    private static final DispatcherSelector CONSENSUS = DispatcherSelector.fromConfig("akkad.raft-dispatcher");
    private static final DispatcherSelector STATE = DispatcherSelector.fromConfig("akkad.keyspace-dispatcher");
    private static final DispatcherSelector BLOCKING = DispatcherSelector.fromConfig("akkad.blocking-dispatcher");
    private static final DispatcherSelector UPKEEP = DispatcherSelector.fromConfig("akkad.upkeep-dispatcher");
    private static final Props DEFAULT = Props.empty();
    private static final Duration SPACE_RETRY = Duration.ofSeconds(1);

    /** The first message; carries what the guardian is built from. */
    record Start(MemberContext member, MemberPorts ports, MemberNode node, Supervision supervision)
            implements GuardianCommand.Internal {}

    private record RetryAdoption(long index) implements GuardianCommand.Internal {}

    private final MemberContext member;
    private final MemberEnvironment env;
    private final MutableRaftState raftState;
    private final MutableMachineState machineState;
    private final InFlight inFlight;
    private final PeerState peerState;
    private final MemberPorts ports;
    private final Supervision supervision;
    private final Readers readers;
    private final ActorRef<RaftCommand> raft;
    private final ActorRef<LeaseCommand> leases;
    private final ActorRef<SnapshotReceiverCommand> snapshots;
    private final ActorRef<ReclaimCommand> reclaimer;
    private final ActorRef<CheckCommand> checks;
    private final ActorRef<ForwarderCommand> forwarder;
    private final ReportExchange reports;
    private final ForcedRemoval forcedRemoval;
    private final Departure departure;
    private final Runnable noSpace;
    private final Runnable lowSpace;
    private final SnapshotStreams snapshotStreams;
    private ActorRef<KeyspaceCommand> keyspace;
    private @Nullable ActorRef<PairKeeper.Command> pair;
    private Optional<Long> adopting = Optional.empty();
    private boolean isEstablished;

    static Behavior<GuardianCommand> create(Start start) {
        return start.supervision().root(Behaviors.setup(context -> new MemberGuardian(context, start)));
    }

    private MemberGuardian(ActorContext<GuardianCommand> context, Start start) {
        super(context);
        MemberNode node = start.node();
        this.member = start.member();
        this.env = member.env();
        this.raftState = member.raftState();
        this.machineState = member.machineState();
        this.inFlight = member.inFlight();
        this.peerState = member.peerState();
        this.ports = start.ports();
        this.reports = node.exchange;
        this.forcedRemoval = new ForcedRemoval(member);
        this.departure = new Departure(member, context);
        this.noSpace = node.admission.alarms::raiseNoSpace;
        this.lowSpace = node.admission::onLowSpace;
        this.supervision = start.supervision();
        ActorRef<GuardianCommand> self = context.getSelf();
        ports.upkeep()
                .onDamage(damage -> self.tell(
                        new Fatal(exitReason(ExitReason.DISK, damage), String.valueOf(damage.getMessage()), null)));
        // Before any actor can send: a message for an unknown member would start Artery.
        resolvePeers(env.settings().founding());
        this.readers = Readers.spawn(context, member.forReaders(), member.readerQueues(), supervision);
        spawnWatchSessions(context);
        this.raft = supervision.spawn(
                context,
                ActorKind.RAFT_MEMBER,
                "raft",
                RaftMember.create(member.forRaft(), context.getSelf(), supervision),
                CONSENSUS);
        this.reclaimer = supervision.spawn(
                context,
                "reclaimer",
                SpaceReclaimer.create(env, machineState, inFlight, member.maintenance(), ports.upkeep()),
                UPKEEP);
        this.checks = supervision.spawn(
                context,
                "checks",
                CorruptionChecks.create(
                        member.forChecks(), context.getSelf(), readers, node::linearize, node::raiseCorrupt),
                DEFAULT);
        this.leases = supervision.spawn(
                context,
                ActorKind.LEASE_MANAGER,
                "leases",
                LeaseManager.create(member.forLeases(), context.getSelf(), raft),
                DEFAULT);
        this.keyspace = spawnKeyspace();
        this.snapshots = supervision.spawn(
                context,
                "snapshots",
                SnapshotReceiver.create(env, peerState, member.identities(), ports.incoming(), raft),
                BLOCKING);
        this.snapshotStreams = new SnapshotStreams(context, env, machineState, supervision, BLOCKING);
        spawnPeriodicActors(context, node);
        this.forwarder = supervision.spawn(
                context,
                "membership",
                MembershipChangeForwarder.create(env, raftState, machineState, inFlight, peerState, raft),
                DEFAULT);
        node.connect(raft, readers);
        node.admissions().connect(checks);
        node.membership().connect(forwarder, raft);
        connectPeers(context, node);
        if (peerState.pair.store().isPresent()) {
            spawnPairKeeper();
        }
    }

    private void spawnPairKeeper() {
        if (pair == null) {
            PairKeeper.Shared shared = new PairKeeper.Shared(env, raftState, machineState, peerState);
            pair = supervision.spawn(
                    getContext(),
                    "pair",
                    PairKeeper.create(shared, raft, getContext().getSelf()),
                    DEFAULT);
        }
    }

    private void toPair(long from, PeerMessage.OfPair message) {
        if (pair != null) {
            pair.tell(new PairKeeper.Reported(from, message.report()));
        }
    }

    private void connectPeers(ActorContext<GuardianCommand> context, MemberNode node) {
        PreferredLeader preferred = new PreferredLeader(member.forAutopilot(node));
        ActorRef<PeerProbe.Command> probe = supervision.spawn(
                context,
                "peer-probe",
                PeerProbe.create(member, reports, preferred, node.admissions().summonses()),
                DEFAULT);
        peerState.transport().receiver(new PeerRouter(member, raft, context.getSelf(), probe));
    }

    private void spawnWatchSessions(ActorContext<GuardianCommand> context) {
        WatchSettings watchSettings = WatchSettings.of(
                env.settings().timing().watchProgress(), env.settings().limits().requestBytesMax());
        context.watch(WatchSessions.spawn(
                context,
                member.watches(),
                new MachineHistory(member.forReaders(), readers),
                watchSettings,
                env.random()::nextDouble,
                env.meters().watches(),
                supervision));
    }

    /** The actors that are driven by their own timers and need no messages from the guardian. */
    private void spawnPeriodicActors(ActorContext<GuardianCommand> context, MemberNode node) {
        if (env.settings().autoCompaction().retention() > 0) {
            supervision.spawn(
                    context,
                    "compactor",
                    AutoCompactor.create(env, raftState, machineState, node.as(Credentials.SELF)::submit),
                    DEFAULT);
        }
        supervision.spawn(context, "publisher", Publisher.create(member, node), DEFAULT);
        supervision.spawn(
                context,
                "timeouts",
                Timeouts.create(env, raftState, inFlight, member.identities().passwords()),
                DEFAULT);
        if (!ports.upkeep().equals(MemberPorts.Upkeep.NONE)) {
            supervision.spawn(context, "scrubber", Scrubber.create(env, ports.upkeep()), UPKEEP);
            supervision.spawn(
                    context, "index-cache", IndexCacheKeeper.create(env, machineState, ports.upkeep()), UPKEEP);
        }
        supervision.spawn(context, "space", SpaceMonitor.create(machineState, ports.upkeep(), lowSpace), BLOCKING);
        if (Autopilot.isNeeded(env.settings())) {
            supervision.spawn(
                    context,
                    "autopilot",
                    Autopilot.create(member.forAutopilot(node), context.getSelf(), checks, ports.upkeep()),
                    DEFAULT);
        }
    }

    private ActorRef<KeyspaceCommand> spawnKeyspace() {
        return supervision.spawn(
                getContext(),
                ActorKind.KEYSPACE,
                "keyspace",
                KeyspaceActor.create(
                        member.forKeyspace(),
                        new KeyspaceActor.Parts(
                                getContext().getSelf(),
                                ports.stores(),
                                readers,
                                member.watches(),
                                leases,
                                reclaimer,
                                noSpace,
                                checks,
                                supervision)),
                STATE);
    }

    @Override
    public Receive<GuardianCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(RaftStarted.class, this::onRaftStarted)
                .onMessageEquals(GuardianCommand.KeyspaceLoading.INSTANCE, () -> {
                    raft.tell(RaftCommand.KeyspaceLoading.INSTANCE);
                    return this;
                })
                .onMessage(KeyspaceStarted.class, this::onKeyspaceStarted)
                .onMessage(LeasesStarted.class, this::onLeasesStarted)
                .onMessage(LeadershipChanged.class, this::onLeadershipChanged)
                .onMessageEquals(MembersChanged.INSTANCE, this::onMembersChanged)
                .onMessageEquals(GuardianCommand.WitnessRecorded.INSTANCE, () -> {
                    spawnPairKeeper();
                    return this;
                })
                .onMessage(AdoptSnapshot.class, this::onAdoptSnapshot)
                .onMessage(RetryAdoption.class, retry -> adopt(retry.index()))
                .onMessage(DiscardSnapshots.class, this::onDiscardSnapshots)
                .onMessage(GuardianCommand.CopyConfirmed.class, confirmed -> {
                    keyspace.tell(new KeyspaceCommand.CopyConfirmed(confirmed.machine()));
                    return this;
                })
                .onMessage(Fatal.class, this::onFatal)
                .onMessage(FromPeer.class, this::onFromPeer)
                .onMessage(
                        Departure.Leave.class,
                        leave -> departure.onLeave(leave).map(this::onFatal).orElse(this))
                .onMessage(Defragment.class, this::onDefragment)
                .onMessage(OpenSnapshotStream.class, this::onOpenSnapshotStream)
                .onMessageEquals(GuardianCommand.Campaign.INSTANCE, () -> {
                    raft.tell(RaftCommand.Campaign.INSTANCE);
                    return this;
                })
                .onSignal(Terminated.class, this::onTerminated)
                .build();
    }

    private Behavior<GuardianCommand> onRaftStarted(RaftStarted started) {
        env.meters().raft().lives.of("raft").increment();
        keyspace.tell(new KeyspaceCommand.ReportTo(started.raft()));
        return this;
    }

    private Behavior<GuardianCommand> onKeyspaceStarted(KeyspaceStarted started) {
        env.meters().raft().lives.of("keyspace").increment();
        started.keyspace().tell(new KeyspaceCommand.ReportTo(raft));
        return this;
    }

    private Behavior<GuardianCommand> onLeasesStarted(LeasesStarted started) {
        env.meters().raft().lives.of("leases").increment();
        keyspace.tell(KeyspaceCommand.ReportLeases.INSTANCE);
        member.leaseWork().servedBy(started.leases());
        started.leases()
                .tell(new LeaseCommand.LeadershipChanged(raftState.view().term(), raftState.leads(), isEstablished));
        return this;
    }

    private Behavior<GuardianCommand> onLeadershipChanged(LeadershipChanged change) {
        boolean leads = change.leader() == env.settings().memberId();
        isEstablished = leads && change.established();
        leases.tell(new LeaseCommand.LeadershipChanged(change.term(), leads, isEstablished));
        ports.cluster().leaderChanged(change.leader(), leads && change.established());
        return this;
    }

    private Behavior<GuardianCommand> onMembersChanged() {
        var machine = machineState.machine();
        if (machine != null) {
            resolvePeers(machine.members());
            if (raftState.isChangeConfirmed()) { // until then, the others may need the removed member's vote
                machine.removedMembers()
                        .forEach(removed -> peerState.transport().resolve(removed, List.of()));
            }
            if (machine.removedMembers().contains(env.settings().memberId())) {
                departure.leave(raftState.isChangeConfirmed());
            }
        }
        return this;
    }

    private void resolvePeers(List<MemberRecord> members) {
        for (MemberRecord peer : members) {
            if (peer.id() != env.settings().memberId() && !peer.peerUrls().isEmpty()) {
                peerState.transport().resolve(peer.id(), peer.peerUrls());
            }
        }
        ports.cluster().membersChanged(members);
    }

    private Behavior<GuardianCommand> onAdoptSnapshot(AdoptSnapshot adopt) {
        if (adopting.isEmpty() && machineState.store() != null && machineState.durableIndex() < adopt.index()) {
            adopting = Optional.of(adopt.index());
            env.meters().raft().adopting.increment();
            getContext().getLog().info("adopting the snapshot at {}", adopt.index());
            getContext().stop(keyspace);
        }
        return this;
    }

    private Behavior<GuardianCommand> onDiscardSnapshots(DiscardSnapshots discard) {
        if (adopting.isEmpty()) {
            snapshots.tell(new SnapshotReceiverCommand.Discard(discard.wanted()));
        }
        return this;
    }

    private Behavior<GuardianCommand> onTerminated(Terminated child) {
        if (child.getRef().path().equals(keyspace.path()) && adopting.isPresent()) {
            return adopt(adopting.get());
        }
        return onFatal(
                new Fatal(ExitReason.INVARIANT, "actor " + child.getRef().path().name() + " stopped", null));
    }

    /** Call while no keyspace runs. */
    private Behavior<GuardianCommand> adopt(long index) {
        member.opening().makeRoomForSuccessor();
        try {
            ports.stores().adopt(index);
        } catch (HeapTooSmallException e) {
            return onFatal(new Fatal(ExitReason.REFUSED, "cannot adopt the snapshot: " + e.getMessage(), null));
        } catch (NoSpaceException e) {
            getContext().getLog().warn("the snapshot at {} waits for space: {}", index, e.getMessage());
            member.maintenance().compactionsStall(inFlight.pending);
            getContext().scheduleOnce(SPACE_RETRY, getContext().getSelf(), new RetryAdoption(index));
            return this;
        } catch (IOException e) {
            return onFatal(
                    new Fatal(ExitReason.DISK, "cannot adopt the snapshot at " + index + ": " + e.getMessage(), e));
        }
        adopting = Optional.empty();
        machineState.storeReplaced(); // or a repeated request would be accepted before the new store is open
        // The leader's data needs no initial check, which could wait for a dead peer until the next snapshot.
        machineState.initialCorruptionCheck.skip();
        machineState.bootstrapDefragmentation.skip(); // the store is newly written
        env.meters().raft().adopting.decrement();
        Milestones.appliedSnapshot(index);
        keyspace = spawnKeyspace();
        return this;
    }

    private Behavior<GuardianCommand> onFatal(Fatal fatal) {
        supervision.end(exitReason(fatal.ending(), fatal.cause()), fatal.reason(), fatal.cause());
        return this;
    }

    /** A rebuild mends wrong content, but not a disk that refuses to read or write. */
    private ExitReason exitReason(ExitReason given, @Nullable Throwable cause) {
        Throwable failure = cause instanceof UncheckedIOException ? cause.getCause() : cause;
        return failure instanceof DamagedException ? env.settings().autopilot().onDamage(given) : given;
    }

    private Behavior<GuardianCommand> onFromPeer(FromPeer peer) {
        long from = peer.from();
        switch (peer.message()) {
            case PeerMessage.SnapshotChunk chunk -> snapshots.tell(new SnapshotReceiverCommand.Chunk(from, chunk));
            case PeerMessage.SnapshotAck ack -> raft.tell(new RaftCommand.SnapshotAcked(from, ack));
            case PeerMessage.AmIKnown _ -> answerAmIKnown(from);
            case PeerMessage.YouAreKnown known -> raft.tell(new RaftCommand.PeerKnows(from, known.started()));
            case PeerMessage.YouAreRemoved _ -> departure.leave(true);
            case PeerMessage.RemovedByForce notice -> onForcedRemoval(from, notice);
            case PeerMessage.ChangeAsked asked -> raft.tell(new RaftCommand.AskChange(from, asked));
            case PeerMessage.ChangeRefused refused -> forwarder.tell(new ForwarderCommand.Refused(refused));
            case PeerMessage.HashQuestion question -> checks.tell(new CheckCommand.Asked(from, question));
            case PeerMessage.HashAnswer answer -> checks.tell(new CheckCommand.Answered(from, answer));
            case PeerMessage.ReportRequest _ -> reports.onLinkRequest(from);
            case PeerMessage.ReportResponse response -> reports.onReport(from, response.report());
            case PeerMessage.OfPair message -> toPair(from, message);
            case PeerMessage.KeepAliveRequest _,
                    PeerMessage.KeepAliveResponse _,
                    PeerMessage.TimeToLiveRequest _,
                    PeerMessage.TimeToLiveResponse _,
                    PeerMessage.LeaseCallRefused _,
                    PeerMessage.LeaseOrderRequest _,
                    PeerMessage.LeaseOrderResponse _ -> leases.tell(new LeaseCommand.FromPeer(from, peer.message()));
            // The router takes these before they get here.
            case PeerMessage.RaftBatch _, PeerMessage.RoundTrip _ -> throw new AssertionError(peer.message());
        }
        return this;
    }

    private void onForcedRemoval(long from, PeerMessage.RemovedByForce notice) {
        try {
            forcedRemoval.onNotice(
                    from,
                    Lineage.decode(notice.lineage()),
                    () -> departure.leave(true),
                    reason -> supervision.end(ExitReason.REFUSED, reason, null));
        } catch (IllegalArgumentException e) {
            env.dropped(Drops.Reason.MALFORMED, from);
        }
    }

    private Behavior<GuardianCommand> onDefragment(Defragment defragment) {
        member.maintenance().defragments.removeIf(id -> !inFlight.pending.isWaiting(id));
        member.maintenance().defragments.add(defragment.id());
        keyspace.tell(new KeyspaceCommand.Defragment(defragment.id()));
        return this;
    }

    private Behavior<GuardianCommand> onOpenSnapshotStream(OpenSnapshotStream open) {
        snapshotStreams.open(open.handle());
        return this;
    }

    /**
     * Answers {@code AmIKnown}. A member that has taken part in the log has client URLs in the machine. This also
     * answers during the initial corruption check, which may be waiting for the very member that asks.
     */
    private void answerAmIKnown(long asker) {
        var machine = machineState.opened();
        if (machine == null) {
            return;
        }
        PeerMessage answer = machine.removedMembers().contains(asker) // its member record is gone
                ? new PeerMessage.YouAreRemoved()
                : new PeerMessage.YouAreKnown(machine.isPublished(asker));
        peerState.send(asker, answer);
        if (answer instanceof PeerMessage.YouAreKnown known && known.started()) {
            // The asker may be a second process, while its peer URL leads to the first.
            peerState.transport().reply(asker, PeerCodec.encode(answer));
        }
    }
}
