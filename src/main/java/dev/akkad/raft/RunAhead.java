package dev.akkad.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Lets a member with a slow disk apply committed entries before its own journal has them. A majority has them on disk,
 * so nothing can be lost. But after a crash the journal no longer bounds what the member had served. So the journal
 * first records that the member may run ahead, and a member that starts with that record must learn the commit index
 * from a leader.
 */
final class RunAhead {
    /** Of the entries that are applied and not durable here. */
    static final long LEAD_BYTES_MAX = 8L << 20;

    private static final long UNKNOWN = Long.MAX_VALUE;

    /** Entries up to {@code index} were released early. */
    private record Lead(long index, long bytes, long tick) {}

    private final Core core;
    private final Deque<Lead> leads = new ArrayDeque<>();
    private long leadBytes;
    private boolean isWanted;

    /** The write that holds the record. */
    private long recordSequence;

    private long recoveryIndex;

    RunAhead(Core core) {
        this.core = core;
        this.recoveryIndex = core.log.runsAhead() ? UNKNOWN : 0;
    }

    /** No earlier incarnation has run ahead of this index. */
    long recoveryIndex() {
        return recoveryIndex;
    }

    /** @param index of a linearizable read that began after the start */
    void recovered(long index) {
        recoveryIndex = Math.min(recoveryIndex, index);
    }

    void want(boolean wanted) {
        isWanted = wanted;
    }

    /**
     * Sets or clears the record. The clearing event follows all entries that were applied, so it is true when durable.
     */
    void record() {
        RaftLog log = core.log;
        boolean mayChange = log.barrier() == ApplyBarrier.NONE && core.commit() >= recoveryIndex;
        if (isWanted != log.runsAhead() && mayChange) {
            core.emit(new RaftEvent.Committed(log.committedIndex(), false, isWanted));
            recordSequence = core.durability.nextSequence();
        }
    }

    /**
     * A change of the membership is never released early.
     *
     * @param released so far; it covers all that is committed and durable
     * @return the last index that may be applied
     */
    long release(long released) {
        long durable = core.durability.index();
        while (!leads.isEmpty() && leads.element().index() <= durable) {
            leadBytes -= leads.remove().bytes();
        }
        boolean isRecorded = core.log.runsAhead() && core.durability.persisted() >= recordSequence;
        boolean isStuck = !leads.isEmpty() && core.ticks() - leads.element().tick() >= core.settings.electionTicks();
        if (!isWanted || !isRecorded || isStuck || durable < core.log.baseIndex()) {
            return released;
        }
        long index = released;
        long before = leadBytes;
        while (index < core.commit()
                && core.log.entry(index + 1).kind() != Entry.Kind.CONFIG
                && leadBytes + core.log.sizeBytes(index + 1) <= LEAD_BYTES_MAX) {
            leadBytes += core.log.sizeBytes(++index);
        }
        if (index > released) {
            leads.add(new Lead(index, leadBytes - before, core.ticks()));
        }
        return index;
    }
}
