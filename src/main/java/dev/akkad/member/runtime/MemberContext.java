package dev.akkad.member.runtime;

import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.StartupGate;
import dev.akkad.member.consensus.RaftMember;
import dev.akkad.member.consensus.state.MutableRaftState;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.keyspace.KeyspaceActor;
import dev.akkad.member.keyspace.corruption.CorruptionChecks;
import dev.akkad.member.keyspace.maintenance.MaintenanceQueues;
import dev.akkad.member.keyspace.read.Reader;
import dev.akkad.member.keyspace.read.ReaderQueue;
import dev.akkad.member.keyspace.state.MutableMachineState;
import dev.akkad.member.lease.LeaseManager;
import dev.akkad.member.lease.LeaseWork;
import dev.akkad.member.membership.autopilot.PreferredLeader;
import dev.akkad.member.membership.autopilot.RuleContext;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.peer.state.VoterHeaps;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.member.watch.WatchCommandQueue;
import dev.akkad.store.records.CheckpointStore;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * All state of one member that outlives its actors. The guardian hands each actor the parts that it uses.
 */
public record MemberContext(
        MemberEnvironment env,
        MutableRaftState raftState,
        MutableMachineState machineState,
        InFlight inFlight,
        PeerState peerState,
        Identities identities,
        StartupGate opening,
        MaintenanceQueues maintenance,
        LeaseWork leaseWork,
        Map<String, ReaderQueue> readerQueues,
        WatchCommandQueue watches) {
    public static MemberContext create(
            MemberSettings settings, BooleanSupplier spaceLow, Clock clock, LongSupplier ids, RandomGenerator random) {
        MemberEnvironment env = new MemberEnvironment(
                settings,
                clock,
                random,
                ids,
                new MemberMeters(),
                new HeapPool(settings.limits().heap().plan()));
        MutableMachineState machineState = new MutableMachineState(spaceLow);
        InFlight inFlight = new InFlight(settings.limits().queues(), env.heap());
        LongSupplier wallSeconds = () -> TimeUnit.MILLISECONDS.toSeconds(clock.wallMillis());
        MutableRaftState raftState = new MutableRaftState(settings);
        env.heap().followLog(() -> {
            CheckpointStore store = machineState.store();
            return raftState.logBytes() + (store == null ? 0 : store.pendingBytes());
        });
        Identities identities = new Identities(settings.auth(), clock::monotonicMillis, wallSeconds);
        identities.tokens().countIn(env.heap());
        PeerState peerState = new PeerState(
                settings.autopilot().leaderPriority(),
                () -> PreferredLeader.fitIndex(settings.memberId(), machineState, inFlight));
        peerState.histories.follow(machineState::lineage);
        return new MemberContext(
                env,
                raftState,
                machineState,
                inFlight,
                peerState,
                identities,
                new StartupGate(env, raftState, machineState, inFlight),
                new MaintenanceQueues(),
                new LeaseWork(),
                new ConcurrentHashMap<>(),
                new WatchCommandQueue());
    }

    /** The ids of the other members; none until the state machine is published. */
    public Stream<Long> peers() {
        Machine machine = machineState.machine();
        long self = env.settings().memberId();
        return machine == null
                ? Stream.empty()
                : machine.members().stream().map(MemberRecord::id).filter(id -> id != self);
    }

    public boolean isRejoining() {
        return raftState.rejoining() == env.settings().memberId() || peerState.pair.awaitsRedial();
    }

    public RaftMember.Shared forRaft() {
        return new RaftMember.Shared(env, raftState, machineState, inFlight, peerState, identities);
    }

    public KeyspaceActor.Shared forKeyspace() {
        return new KeyspaceActor.Shared(
                env, raftState, machineState, inFlight, identities, opening, maintenance, this::fillsAVoter);
    }

    private boolean fillsAVoter(Machine machine) {
        return VoterHeaps.of(env, peerState, machine.members())
                .isNearLimit(machine.heap().bytes());
    }

    public LeaseManager.Shared forLeases() {
        return new LeaseManager.Shared(env, raftState, machineState, inFlight, peerState, leaseWork);
    }

    public CorruptionChecks.Shared forChecks() {
        return new CorruptionChecks.Shared(env, raftState, machineState, peerState);
    }

    public RuleContext forAutopilot(Member node) {
        return new RuleContext(env, raftState, machineState, peerState, node);
    }

    public Reader.Shared forReaders() {
        return new Reader.Shared(env, raftState, machineState, inFlight, identities);
    }
}
