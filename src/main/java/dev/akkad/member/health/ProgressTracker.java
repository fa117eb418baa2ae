package dev.akkad.member.health;

import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.store.records.CheckpointStore;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Samples this member's positions, to tell for how long it has made no progress. Times are monotonic. Thread-safe. */
public final class ProgressTracker {
    /** Rounds, which are a second apart; more than a report stays current. */
    private static final int ROUNDS_KEPT = 32;

    private static final long ROUND_MILLIS_MAX = 1250;

    /** How long the first pings after a pause of this process may take. */
    private static final long ECHO_MILLIS = 500;

    /** As in {@link MemberReport}. @param fullBudgetMillis for how long some budget of the heap has been full */
    record Waits(long stuckMillis, long storeStuckMillis, long slowWatchersMillis, long fullBudgetMillis) {
        boolean isLong() {
            return Math.max(stuckMillis, storeStuckMillis) >= MemberReport.STUCK_MILLIS;
        }
    }

    /** For how long work has been pending at one position. */
    private static final class Wait {
        private static final long IDLE = -1;

        private long position = IDLE;
        private long sinceMillis;

        long sample(boolean isPending, long at, long nowMillis) {
            if (!isPending || at != position) {
                sinceMillis = nowMillis;
            }
            position = isPending ? at : IDLE;
            return nowMillis - sinceMillis;
        }
    }

    private final MemberContext member;
    private final Wait applying = new Wait();
    private final Wait storing = new Wait();
    private final Wait watching = new Wait();
    private final Wait refusing = new Wait();
    private final NavigableMap<Long, Long> committedByRound = new TreeMap<>();

    ProgressTracker(MemberContext member) {
        this.member = member;
    }

    /** Call once a second. */
    synchronized Waits round() {
        committedByRound.put(member.env().clock().monotonicMillis(), committed());
        if (committedByRound.size() > ROUNDS_KEPT) {
            committedByRound.pollFirstEntry();
        }
        return sample();
    }

    synchronized Waits sample() {
        long now = member.env().clock().monotonicMillis();
        MachineState machine = member.machineState();
        LogTail tail = member.raftState().tail();
        long applied = machine.appliedIndex();
        RaftView view = member.raftState().view();
        // Without a leader nothing can arrive or commit, which is another fault.
        boolean awaitsLeader = view.leader() != 0
                && (applied < Math.max(tail.lastIndex(), committed())
                        || !member.inFlight().proposals.isEmpty());
        boolean hasWork = awaitsLeader || applied < view.committed() || tail.durable() < tail.lastIndex();
        CheckpointStore store = machine.store();
        boolean hasUnstored = store != null && store.pendingBytes() > 0 && machine.durableIndex() < applied;
        return new Waits(
                applying.sample(hasWork && member.opening().isOpen(), applied, now),
                storing.sample(hasUnstored, machine.durableIndex(), now),
                watching.sample(member.env().meters().watches().slowWatchers.sum() > 0, 0, now),
                refusing.sample(member.env().heap().fullBudget().isPresent(), 0, now));
    }

    /** The highest commit index known here, from Raft or from reports. */
    long committed() {
        return Math.max(
                member.raftState().view().committed(),
                member.peerState().reports.committed());
    }

    /** The same at an earlier time; 0 = unknown. */
    public synchronized long committedAt(long millis) {
        Map.Entry<Long, Long> round = committedByRound.floorEntry(millis);
        return round == null ? 0 : round.getValue();
    }

    /** Now, or when this process last ran before a pause: the peers' silence meanwhile says nothing about them. */
    public synchronized long listenedUntil(long nowMillis) {
        Long round = committedByRound.floorKey(nowMillis - ECHO_MILLIS);
        if (round == null) {
            return nowMillis;
        }
        long next = Objects.requireNonNullElse(committedByRound.higherKey(round), nowMillis);
        return next - round > ROUND_MILLIS_MAX ? round : nowMillis;
    }
}
