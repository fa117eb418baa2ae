package dev.akkad.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Bounds what this member may have applied before it restarted, so that it never serves less afterwards.
 *
 * <p>The commit index is not written with each commit, which would cost a second sync. So any entry of the journal may
 * have been applied, and only a leader can tell whether the last ones were committed. A member that stops, or has no
 * leader, therefore writes a barrier at its commit index. It applies nothing beyond a barrier until the event that
 * lifts it is durable, and after a restart it needs no leader to know that it has everything.
 */
final class ApplyBarrier {
    static final long NONE = Long.MAX_VALUE;

    private record Change(long sequence, long barrier) {}

    // Not durable yet, in order.
    private final Deque<Change> pending = new ArrayDeque<>();
    private long durable;
    private long recoveryIndex;

    /** @param released last index that the journal or the store records as committed */
    ApplyBarrier(RaftLog log, long released) {
        this.durable = log.barrier();
        long index = Math.min(durable, log.lastIndex());
        while (index > released && isNoOp(log.entry(index))) {
            index--;
        }
        this.recoveryIndex = Math.max(index, released);
    }

    private static boolean isNoOp(Entry entry) {
        return entry.kind() == Entry.Kind.COMMAND && entry.data().isEmpty();
    }

    /** No entry after this index changed the state machine before the restart. */
    long recoveryIndex() {
        return recoveryIndex;
    }

    /** A leader replaced the entries after {@code index}, so they were never committed. */
    void truncated(long index) {
        recoveryIndex = Math.min(recoveryIndex, index);
    }

    /** The write with this sequence sets, moves or lifts the barrier. */
    void changed(long sequence, long barrier) {
        pending.add(new Change(sequence, barrier));
    }

    void persisted(long sequence) {
        while (!pending.isEmpty() && pending.element().sequence() <= sequence) {
            durable = pending.remove().barrier();
        }
    }

    /** Last index that may be applied: a crash can leave the journal after any of the pending writes. */
    long limit() {
        if (pending.isEmpty()) { // as in nearly every step, which then allocates no iterator
            return durable;
        }
        long limit = durable;
        for (Change change : pending) {
            limit = Math.min(limit, change.barrier());
        }
        return limit;
    }
}
