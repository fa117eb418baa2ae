package dev.akkad.member;

import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.supervision.ExitReason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a member that stops still owes its disk. Usually the journal has every entry that the member has answered, and
 * the last writes only make the next start easier, so they get a moment. A member that runs ahead of its disk waits
 * longer, because a cluster that is forced from its files would lack those entries. Thread-safe.
 */
public final class LastWrites {
    /** Counted from the beginning of the stop, so that all of it fits into the 10 s that Docker gives by default. */
    public static final Duration JOURNAL_WAIT_MAX = Duration.ofSeconds(8);

    private static final Logger LOG = LoggerFactory.getLogger(LastWrites.class);
    private static final long MOMENT_MILLIS = 400;
    /** If the last calls and the hand-over take longer, the rest of the stop may not fit into the usual grace. */
    private static final long PROMPT_MILLIS = 200;

    private final MemberContext member;
    private final AtomicLong deadlineMillis = new AtomicLong(Long.MAX_VALUE);
    private volatile long answeredIndex = Long.MAX_VALUE;
    private volatile boolean isDelayed;
    private volatile boolean areFilesObsolete;

    LastWrites(MemberContext member) {
        this.member = member;
    }

    /** The first call starts the clock of {@link #JOURNAL_WAIT_MAX}. */
    public void stopBegins() {
        deadlineMillis.accumulateAndGet(nowMillis() + JOURNAL_WAIT_MAX.toMillis(), Math::min);
        isDelayed = true; // until await finds otherwise
    }

    private long nowMillis() {
        return member.env().clock().monotonicMillis();
    }

    /** Call when the member ends by itself. Nobody will start it from its files after a removal or a repair. */
    void ended(ExitReason reason) {
        if (reason == ExitReason.REMOVED || reason == ExitReason.REPLACED || reason == ExitReason.DAMAGED) {
            areFilesObsolete = true;
        }
    }

    /** How many entries the member has answered that a start from its files would not find. */
    public long entriesAhead() {
        if (areFilesObsolete || member.raftState().isRemoved()) {
            return 0;
        }
        MachineState machine = member.machineState();
        long answered = Math.min(answeredIndex, machine.appliedIndex());
        // Until a restarted member has heard a leader, Raft knows less of what is committed than the store does.
        long kept = Math.max(member.raftState().journaledIndex(), machine.durableIndex());
        return Math.max(0, answered - kept);
    }

    /** Whether the stop may take longer, because of the journal, the last calls, the hand-over or a pair. */
    public boolean needsTime() {
        return entriesAhead() > 0
                || isDelayed
                || member.peerState().pair.status().isPresent();
    }

    /** The words for a member that gives up. */
    public static String leftBehind(long entries) {
        return "its journal lacks %d answered %s, which only the other members have; look at its disk"
                .formatted(entries, entries == 1 ? "entry" : "entries");
    }

    /**
     * Call once no client can get another answer. Blocks until the member may go on stopping.
     *
     * @param barrier completes when the journal has its last write
     * @return how many answered entries it leaves behind
     */
    long await(CompletableFuture<Void> barrier) {
        answeredIndex = member.machineState().appliedIndex();
        long ahead = entriesAhead();
        long millisLeft = deadlineMillis.get() - nowMillis();
        isDelayed = ahead > 0 || millisLeft < JOURNAL_WAIT_MAX.toMillis() - PROMPT_MILLIS;
        if (ahead > 0) {
            LOG.atWarn().addKeyValue("answered-entries", ahead).log("waiting for the journal before stopping");
            waitFor(barrier, millisLeft);
            ahead = entriesAhead();
        }
        if (ahead == 0) {
            awaitStore(barrier);
        }
        return ahead;
    }

    /** Offline tools read the store, not the journal. */
    private void awaitStore(CompletableFuture<Void> barrier) {
        CompletableFuture<Void> written =
                CompletableFuture.allOf(member.machineState().storeBeforeStop(), barrier);
        waitFor(written, MOMENT_MILLIS);
        if (!written.isDone()) {
            LOG.warn("stopping before the store has the last writes; the journal has them");
        }
    }

    private static void waitFor(CompletableFuture<Void> write, long millis) {
        write.copy().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS).join();
    }
}
