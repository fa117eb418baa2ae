package dev.akkad.member.consensus;

import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.runtime.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Holds the reads whose index the leader has only announced, until that index is committed here. That may never happen,
 * because no follower stores the entry or a later leader discards it. In {@code ConfirmedReads} such a read would block
 * all later ones.
 */
final class AnnouncedReads {
    private final Queue<ConfirmedRound> rounds = new PriorityQueue<>(Comparator.comparingLong(ConfirmedRound::index));
    private final Clock clock;
    private final long patienceMillis;
    private long term;
    private long lastCommitted;

    /** Since when reads have waited without any commit. */
    private long waitingSinceMillis;

    AnnouncedReads(Clock clock, Duration patience) {
        this.clock = clock;
        this.patienceMillis = patience.toMillis();
    }

    /** @param announcedIn the current term */
    void add(ConfirmedRound round, long announcedIn) {
        if (rounds.isEmpty()) {
            term = announcedIn;
            waitingSinceMillis = clock.monotonicMillis();
        }
        rounds.add(round);
    }

    /** Passes on the rounds whose index is committed, and returns whether there were any. */
    boolean release(long committed, Consumer<ConfirmedRound> released) {
        if (committed != lastCommitted && !rounds.isEmpty()) {
            waitingSinceMillis = clock.monotonicMillis();
        }
        lastCommitted = committed;
        boolean hasReleased = false;
        while (!rounds.isEmpty() && rounds.element().index() <= committed) {
            released.accept(rounds.remove());
            hasReleased = true;
        }
        return hasReleased;
    }

    /**
     * Whether the reads must ask again, because their index may never be committed. Those of a member that only lags
     * must not, because each new answer would be further ahead.
     */
    boolean areOutdated(long currentTerm) {
        return !rounds.isEmpty()
                && (term != currentTerm || clock.monotonicMillis() - waitingSinceMillis >= patienceMillis);
    }

    /** Removes and returns all reads. */
    List<PendingRead> drain() {
        List<PendingRead> reads =
                rounds.stream().flatMap(round -> round.reads().stream()).toList();
        rounds.clear();
        return reads;
    }

    /** Drops the rounds that no client is waiting for. */
    void keepOnly(LongPredicate isWaiting) {
        rounds.removeIf(round -> round.isAbandoned(isWaiting));
    }
}
