package dev.akkad.member.consensus;

import dev.akkad.member.MemberSettings;
import dev.akkad.member.QueueLimits;
import dev.akkad.member.meter.Drops;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.RaftState;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import java.util.List;

/**
 * Bounds the in-memory log when the store falls behind; the log can only be compacted up to the store's durable index.
 *
 * <p>Above {@link #HIGH} times {@code logBytesMax}, this member's own clients are throttled. Above
 * {@link QueueLimits#LOG_FULL} times, entries from peers are dropped as if the network had lost them: a leader resends
 * its appends, and a forwarded write times out, as in etcd. A leader whose store is stalled transfers leadership.
 *
 * <p>A replica with a full disk ignores the leader, heartbeats included. The leader then sends it nothing large, and
 * its clients see that it has no leader.
 */
public final class LogPressure {
    /** Throttling starts at this multiple of the size at which the log is compacted. */
    static final int HIGH = 4;

    private static final int DOUBLINGS_MAX = 4;

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final MemberSettings.Limits limits;
    private long admittedAt;
    private int handOvers;
    private long stored;
    private long movedAtMillis;

    LogPressure(MemberEnvironment env, MachineState machineState) {
        this.env = env;
        this.machineState = machineState;
        this.limits = env.settings().limits();
        this.movedAtMillis = env.clock().monotonicMillis();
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
                && raft.membership().learners().contains(raft.id());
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

    /**
     * The member to transfer leadership to now, 0 = none. A leader transfers when its store has blocked clients for a
     * request timeout. The wait doubles each time, because all stores may be equally slow. Call once per tick.
     */
    long successor(Raft raft, long nowMillis) {
        long durable = machineState.durableIndex();
        boolean isHeldUp = machineState.store() != null
                && durable < raft.released()
                && (machineState.appliedIndex() < raft.released() || isAbove(HIGH, raft));
        if (!isHeldUp) {
            handOvers = 0;
        }
        if (!isHeldUp || durable != stored) {
            stored = durable;
            movedAtMillis = nowMillis;
        }
        long patience = env.settings().timing().requestTimeout().toMillis() << handOvers;
        boolean isStuck = nowMillis - movedAtMillis > patience;
        long next = isStuck && raft.isReadyForChange() ? nextInRing(raft) : 0;
        if (next != 0) {
            handOvers = Math.min(handOvers + 1, DOUBLINGS_MAX);
            movedAtMillis = nowMillis;
        }
        return next;
    }

    /** It is unknown whose store works. Going round in ID order keeps two stalled members from trading leadership. */
    private static long nextInRing(Raft raft) {
        List<Long> able = raft.membership().voters().stream()
                .filter(id -> id != raft.id() && raft.recentlyActive(id) && raft.matchIndex(id) >= raft.committed())
                .filter(id -> !raft.isLoading(id))
                .toList();
        return able.stream().filter(id -> id > raft.id()).findFirst().orElse(able.isEmpty() ? 0 : able.get(0));
    }

    private boolean isAbove(int multiple, Raft raft) {
        return raft.logBytes() > multiple * env.heap().scaled(limits.logBytesMax());
    }
}
