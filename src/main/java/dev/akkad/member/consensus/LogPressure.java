package dev.akkad.member.consensus;

import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.state.PeerReports;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RoleName;
import java.util.Comparator;
import java.util.List;

/**
 * Bounds the in-memory log when the store falls behind; the log can only be compacted up to the store's durable index.
 *
 * <p>Above {@link #HIGH} times {@code logBytesMax}, this member's own clients are throttled. Above
 * {@link QueueLimits#LOG_FULL} times, entries from peers are dropped as if the network had lost them: a leader resends
 * its appends, and a forwarded write times out, as in etcd. {@link StoreLag} decides when a leader gives way.
 *
 * <p>A replica with a full disk ignores the leader, heartbeats included. The leader then sends it nothing large, and
 * its clients see that it has no leader.
 */
public final class LogPressure {
    /** Throttling starts at this multiple of the size at which the log is compacted. */
    static final int HIGH = 4;

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final MemberSettings.Limits limits;
    private final PeerReports reports;
    private final StoreLag storeLag;
    private long admittedAt;

    LogPressure(MemberEnvironment env, MachineState machineState, PeerReports reports) {
        this.env = env;
        this.machineState = machineState;
        this.limits = env.settings().limits();
        this.reports = reports;
        this.storeLag = new StoreLag(
                env.settings().timing().requestTimeout(), env.clock().monotonicMillis());
    }

    /** Whether the log and the pending writes leave no memory for another write. Thread-safe. */
    public static boolean refusesWrites(MemberEnvironment env, RaftState raftState, InFlight inFlight) {
        MemberSettings.Limits limits = env.settings().limits();
        long waiting = inFlight.pending.bytes();
        return waiting > 0
                && waiting + raftState.logBytes()
                        > env.heap().scaled(limits.queues().proposalBytes() + HIGH * limits.logBytesMax());
    }

    /**
     * Whether a batch of local clients' writes may be proposed now. Above {@link #HIGH}, one batch is admitted per
     * store write, so that entries from peers do not starve local clients.
     */
    boolean admitsBatch(Raft raft) {
        if (raft.lastIndex() - raft.committed() > limits.queues().uncommittedEntries()) {
            return false;
        }
        long durable = machineState.durableIndex();
        if (!isAbove(HIGH, raft) || durable >= raft.lastIndex()) {
            return true;
        }
        boolean isDue = durable != admittedAt && !isAbove(QueueLimits.LOG_FULL, raft);
        admittedAt = durable;
        return isDue;
    }

    /**
     * Whether there is no room for the entries in a peer's message. A follower whose store holds all that is committed
     * accepts them anyway: the rest of its log may only commit through an entry of the new term.
     */
    boolean drops(Message message, Raft raft) {
        if (isFullReplica(raft) && replicates(message)) {
            env.dropped(Drops.Reason.REPLICA_FULL, message.from());
            return true;
        }
        boolean isDropped = lacksRoom(message, raft);
        if (isDropped) {
            env.dropped(Drops.Reason.LOG_FULL, message.from());
        }
        return isDropped;
    }

    /** The quota is no reason to stop: only a later entry, a compaction, can bring the store below it again. */
    private boolean isFullReplica(Raft raft) {
        return env.settings().reconfiguration().replica()
                && machineState.spaceLow()
                && raft.membership().isAddedLearner(raft.id());
    }

    /** InstallSnapshot passes, because adopting a snapshot that has arrived frees the old store. */
    private static boolean replicates(Message message) {
        return message instanceof Message.AppendRequest || message instanceof Message.Heartbeat;
    }

    private boolean lacksRoom(Message message, Raft raft) {
        if (!isAbove(QueueLimits.LOG_FULL, raft)) {
            return false;
        }
        if (message instanceof Message.AppendRequest append) {
            // A store that is ahead of the log waits for these very entries.
            return machineState.appliedIndex() <= raft.released()
                    && !append.entries().isEmpty()
                    && machineState.durableIndex() < raft.committed();
        }
        return message instanceof Message.ForwardedProposal && machineState.durableIndex() < raft.lastIndex();
    }

    /** Whether to transfer the leadership now. Call once per tick. */
    StoreLag.Decision leadership(Raft raft, long nowMillis) {
        if (raft.role() != RoleName.LEADER) {
            storeLag.follows(nowMillis);
        }
        long durable = machineState.durableIndex();
        boolean isBehind = machineState.store() != null && durable < raft.released();
        boolean keepsClientsWaiting = machineState.appliedIndex() < raft.released() || isAbove(HIGH, raft);
        if (isBehind && keepsClientsWaiting) {
            return storeLag.heldUp(durable, successors(raft), nowMillis);
        }
        storeLag.keepsUp(nowMillis);
        return StoreLag.Stay.WITHIN_PATIENCE;
    }

    /** They go round in the order of their ids, which keeps two stalled members from trading leadership. */
    private List<StoreLag.Voter> successors(Raft raft) {
        if (!raft.isReadyForChange()) {
            return List.of();
        }
        return raft.membership().voters().stream()
                .filter(id -> id != raft.id() && raft.recentlyActive(id) && raft.matchIndex(id) >= raft.committed())
                .filter(id -> !raft.isLoading(id))
                .sorted(Comparator.comparing(id -> id < raft.id()))
                .map(this::voter)
                .toList();
    }

    private StoreLag.Voter voter(long id) {
        PeerReports.Received last = reports.of(id);
        if (last == null) {
            return new StoreLag.Voter(id, 0, 0);
        }
        return new StoreLag.Voter(id, last.atMillis(), last.report().busyMillis());
    }

    private boolean isAbove(int multiple, Raft raft) {
        return raft.logBytes() > multiple * env.heap().scaled(limits.logBytesMax());
    }
}
