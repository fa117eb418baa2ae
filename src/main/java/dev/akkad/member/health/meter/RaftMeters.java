package dev.akkad.member.health.meter;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Consensus and its journal. Durations in nanoseconds. */
public final class RaftMeters {
    /** In {@link #electionDueNanos}: leaders and learners have no election timer. */
    public static final long NO_ELECTION = Long.MIN_VALUE;

    /** Heartbeats that a leader sent late, one for each peer. */
    public final LongAdder lateHeartbeats = new LongAdder();

    /** The number of snapshots being installed, as a gauge. */
    public final LongAdder adopting = new LongAdder();

    /** When the election timer runs out, by the member's monotonic clock. */
    public final AtomicLong electionDueNanos = new AtomicLong(NO_ELECTION);

    /** Entries that may be applied although the journal lacks them. */
    public final AtomicLong aheadOfDisk = new AtomicLong();

    /** Whether this member leads, and lets its followers commit by themselves. */
    public final AtomicBoolean announces = new AtomicBoolean();

    public final LongAdder journalBytes = new LongAdder();

    /** Journal writes, from encoding to the end of the sync. */
    public final Distribution journalWrites = Distribution.doubling(1_000_000, 14);

    /** Entries made durable at once; 0 when only a term or a vote was. */
    public final Distribution journalEntries = Distribution.doubling(1, 13);

    /** Incarnations of each restartable actor, counting the first. */
    public final Counts lives = new Counts();

    /** Synced journal writes, without the time for encoding. */
    public final Distribution journalSyncs = Distribution.doubling(1_000_000, 14);

    /** The same, of the last minute, and without the time spent computing or waiting for a processor. */
    public final RecentDurations recentSyncs = new RecentDurations();

    public final DiskTime diskTime = new DiskTime();

    /** Proposals that timed out, or whose client gave up. */
    public final LongAdder proposalsFailed = new LongAdder();

    public final Elections elections = new Elections();

    private volatile LongSupplier proposalsPending = () -> 0;
    private volatile BiConsumer<Long, Long> leaderListener = (leader, term) -> {};

    /** Writes of this member's clients that are not answered yet. */
    public long proposalsPending() {
        return proposalsPending.getAsLong();
    }

    public void bindProposalsPending(LongSupplier count) {
        proposalsPending = count;
    }

    /** Sets the one listener. It gets the new leader (0 = none) and the term, on Raft's thread. */
    public void onLeaderChange(BiConsumer<Long, Long> listener) {
        leaderListener = listener;
    }

    public void leaderChanged(long leader, long term) {
        leaderListener.accept(leader, term);
    }
}
