package dev.akkad.member.consensus;

import static dev.akkad.base.Checks.violation;

import dev.akkad.raft.Entry;
import dev.akkad.raft.Raft;
import java.util.List;

/**
 * Feeds committed entries to the state machine in order, with at most {@link #BATCHES_MAX} unconfirmed batches, so that
 * a slow store cannot fill the memory with queued batches.
 *
 * <p>Only Raft raises the limit. After a restart of Raft alone, the machine may be ahead of what the log has right.
 */
final class ApplyFeed {
    static final int BATCHES_MAX = 2;
    static final int BATCH_BYTES_MAX = 1 << 20;

    private long next;
    private long limit;
    private int outstanding;
    private boolean open;

    /** @param applied last index known to be applied */
    ApplyFeed(long applied) {
        this.next = applied + 1;
        this.limit = applied;
    }

    /** Entries up to {@code index} may be applied. */
    void committed(long index) {
        limit = Math.max(limit, index);
    }

    /** Resumes after the index that the state machine reports, forgetting batches sent to its previous incarnation. */
    void restart(long applied) {
        next = applied + 1;

        outstanding = 0;
        open = true;
    }

    /** Stops feeding until {@link #restart}. */
    void pause() {
        open = false;
    }

    void confirmed() {
        outstanding = Math.max(0, outstanding - 1);
    }

    /** The next batch, or an empty list when there is none or the machine is busy. */
    List<Entry> nextBatch(Raft raft) {
        if (!open || outstanding >= BATCHES_MAX || next > limit) {
            return List.of();
        }
        if (next < raft.firstIndex()) {
            throw violation("state machine at index %d, but the log starts at %d", next - 1, raft.firstIndex());
        }
        List<Entry> batch = raft.slice(next, limit, BATCH_BYTES_MAX);
        next = batch.get(batch.size() - 1).index() + 1;
        outstanding++;
        return batch;
    }
}
