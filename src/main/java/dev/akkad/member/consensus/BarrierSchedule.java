package dev.akkad.member.consensus;

import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the journal gets an {@link Input.WriteBarrier}: at a stop, and after an election timeout without a
 * leader. In both cases the next start may find no majority. An ordinary election ends sooner, and costs no further
 * sync.
 */
final class BarrierSchedule {
    private static final long HAS_LEADER = Long.MAX_VALUE;

    private final MemberEnvironment env;
    private final MachineState machineState;

    private long dueMillis = HAS_LEADER;
    private @Nullable Runnable stopped;

    BarrierSchedule(MemberEnvironment env, MachineState machineState) {
        this.env = env;
        this.machineState = machineState;
    }

    /** @param done runs when the journal has its last write */
    void stop(Runnable done) {
        stopped = done;
    }

    /** Whether peers are ignored, because their entries would lift the barrier. */
    boolean isStopping() {
        return stopped != null;
    }

    /** Call once per turn; null = no barrier is due. */
    @Nullable
    Input next(Raft raft) {
        boolean isDue = isLongWithoutLeader(raft) || isStopping();
        boolean isNeeded =
                isDue && raft.mayWriteBarrier() && (machineState.durableIndex() < raft.lastIndex() || raft.runsAhead());
        return isNeeded ? Input.WriteBarrier.INSTANCE : null;
    }

    /** Call when no write is pending. */
    void written() {
        if (stopped != null) {
            stopped.run();
        }
    }

    private boolean isLongWithoutLeader(Raft raft) {
        if (raft.leader() != 0) {
            dueMillis = HAS_LEADER;
            return false;
        }
        long now = env.clock().monotonicMillis();
        dueMillis = Math.min(
                dueMillis, now + env.settings().timing().electionTimeout().toMillis());
        return now >= dueMillis;
    }
}
