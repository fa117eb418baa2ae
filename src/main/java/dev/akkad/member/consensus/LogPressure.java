package dev.akkad.member.consensus;

import dev.akkad.base.Defect;
import dev.akkad.member.MemberSettings;
import dev.akkad.member.QueueLimits;
import dev.akkad.member.state.InFlight;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.RaftState;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import java.util.List;

/**
 * Bounds the log in memory when the store does not keep up, since only what the store holds can be compacted away.
 *
 * <p>First this member's own clients wait. When the log is full, entries from peers are dropped as if the network had
 * lost them: a leader sends its own again, and a forwarded write times out, as in etcd. A leader whose store stands
 * still lets another member lead.
 */
public final class LogPressure {
    /** Multiples of the size at which the log is compacted. */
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

    /** Whether the log and the writes that wait already leave no memory for another. On any thread. */
    public static boolean refusesWrites(MemberEnvironment env, RaftState raftState, InFlight inFlight) {
        MemberSettings.Limits limits = env.settings().limits();
        long waiting = inFlight.pending.bytes();
        return waiting > 0
                && waiting + raftState.logBytes > limits.queues().proposalBytes() + HIGH * limits.logBytesMax();
    }

    /**
     * Whether a batch of writes of this member's clients may be proposed now. A high log takes one for each write of
     * the store, so that the entries of peers do not starve them.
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
     * takes them anyway: the rest of its log may need the entry of a new term to be committed.
     */
    boolean drops(Message message, Raft raft) {
        if (!isAbove(QueueLimits.LOG_FULL, raft)) {
            return false;
        }
        if (message instanceof Message.AppendRequest append) {
            return !append.entries().isEmpty() && machineState.durableIndex() < raft.committed();
        }
        return message instanceof Message.ForwardedProposal && machineState.durableIndex() < raft.lastIndex();
    }

    /**
     * To whom this member should hand over now, 0 = nobody. That is when it leads, and its store has held its clients
     * up for a request's time-out; twice as long each further time, since all stores may be as slow. Call once a tick.
     */
    long successor(Raft raft, long nowMillis) {
        long durable = machineState.durableIndex();
        boolean isHeldUp = machineState.store() != null
                && durable < raft.released()
                && (machineState.appliedIndex < raft.released() || isAbove(HIGH, raft));
        if (!isHeldUp) {
            handOvers = 0;
        }
        if (!isHeldUp || durable != stored) {
            stored = durable;
            movedAtMillis = nowMillis;
        }
        long patience = env.settings().timing().requestTimeout().toMillis() << handOvers;
        boolean isStuck = nowMillis - movedAtMillis > patience && !Defect.STUCK_STORE_LEADS.isOn();
        long next = isStuck && raft.isReadyForChange() ? nextInRing(raft) : 0;
        if (next != 0) {
            handOvers = Math.min(handOvers + 1, DOUBLINGS_MAX);
            movedAtMillis = nowMillis;
        }
        return next;
    }

    /** Nobody knows whose store works. By the order of ids, two that are stuck do not pass the lead back and forth. */
    private static long nextInRing(Raft raft) {
        List<Long> able = raft.membership().voters().stream()
                .filter(id -> id != raft.id() && raft.recentlyActive(id) && raft.matchIndex(id) >= raft.committed())
                .toList();
        return able.stream().filter(id -> id > raft.id()).findFirst().orElse(able.isEmpty() ? 0 : able.get(0));
    }

    private boolean isAbove(int multiple, Raft raft) {
        return raft.logBytes() > multiple * limits.logBytesMax() && !Defect.LOG_UNBOUNDED.isOn();
    }
}
