package dev.akkad.member.client.calls;

import dev.akkad.machine.Machine;
import dev.akkad.member.client.BriefStatus;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.Startup;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.store.records.CheckpointStore;
import java.util.List;

/** Collects a member's status from what its actors have published. */
final class StatusReport {
    private StatusReport() {}

    static BriefStatus brief(MemberContext member) {
        MemberSettings settings = member.env().settings();
        RaftView view = member.raftState().view();
        return new BriefStatus(
                settings.clusterId(),
                settings.memberId(),
                member.machineState().terms().last(),
                view.leader(),
                view.learner() && !settings.reconfiguration().replica());
    }

    static ClientHold.Condition condition(MemberContext member, Startup startup) {
        if (startup.phase() == Startup.Phase.OPENING_STORE
                || !member.raftState().isJournalReplayed()) {
            return ClientHold.Condition.LOADING;
        }
        if (member.machineState().spaceLow()) {
            return ClientHold.Condition.DISK_FULL;
        }
        long leader = member.raftState().view().leader();
        if (leader == 0
                || member.raftState()
                        .stall()
                        .isSeen(leader, member.env().clock().monotonicMillis())) {
            return ClientHold.Condition.LEADERLESS;
        }
        return startup.isWhole() ? ClientHold.Condition.WHOLE : ClientHold.Condition.INCOMPLETE;
    }

    static MemberStatus of(MemberContext member) {
        MachineState machineState = member.machineState();
        MemberSettings settings = member.env().settings();
        RaftView view = member.raftState().view();
        Machine machine = machineState.machine();
        long appliedTerm = machineState.terms().last(); // first, so that it is not newer than the rest
        long applied = machineState.appliedIndex();
        MemberStatus.Raft positions = new MemberStatus.Raft(
                view.term(),
                appliedTerm,
                Math.max(view.committed(), applied), // entries go to the state machine before the view is published
                applied,
                view.leaderChanges(),
                member.inFlight().pending.size(),
                member.env().meters().raft().proposalsFailed.sum(),
                member.raftState()
                        .stall()
                        .isSeen(view.leader(), member.env().clock().monotonicMillis()));
        CheckpointStore disk = machineState.store();
        long counted = disk == null ? 0 : disk.sizeBytes();
        CheckpointStore.Overhead overhead = disk == null ? new CheckpointStore.Overhead(0, 0) : disk.overhead();
        MemberStatus.Store store = new MemberStatus.Store(
                machineState.revision(),
                machineState.compactRevision(),
                disk == null ? 1 : counted + overhead.bytes(),
                disk == null ? 0 : disk.sizeInUseBytes() + overhead.inUseBytes(),
                settings.limits().quotaBytes(),
                counted);
        return new MemberStatus(
                settings.clusterId(),
                settings.memberId(),
                view.leader(),
                view.learner(),
                positions,
                store,
                machine == null
                        ? MemberStatus.Version.UNKNOWN
                        : new MemberStatus.Version(machine.clusterVersion(), machine.downgrade()),
                machine == null ? List.of() : machine.alarms(),
                machineState.standby().mode(),
                replica(settings, machineState));
    }

    private static MemberStatus.Replica replica(MemberSettings settings, MachineState machineState) {
        Machine machine = machineState.machine();
        if (!settings.isReplica(machine)) {
            return MemberStatus.Replica.NO;
        }
        if (machineState.spaceLow()) {
            return MemberStatus.Replica.DISK_FULL;
        }
        return machine != null && machine.quota().isReached()
                ? MemberStatus.Replica.AT_QUOTA
                : MemberStatus.Replica.HAS_SPACE;
    }
}
