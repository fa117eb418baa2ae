package dev.akkad.member.consensus;

import dev.akkad.member.client.pending.ConfirmedRound;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.health.meter.ReadMeters;
import dev.akkad.raft.Step;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches linearizable reads: all reads that are waiting at the same time share one ReadIndex round.
 *
 * <p>The answer to a round also serves all earlier rounds, whose reads arrived even sooner. So a late round is not
 * abandoned: another one follows it, and the first answer to either counts.
 */
final class ReadRounds {
    private static final Logger LOG = LoggerFactory.getLogger(ReadRounds.class);
    static final long RETRY_MILLIS = 500;

    /** While the leader is silent, every round is late. */
    static final long LOG_PERIOD_MILLIS = 5_000;

    private record Round(long lateAtMillis, List<PendingRead> reads) {}

    private final ReadMeters meters;
    private final LongSupplier numbers;

    /** Oldest first. */
    private final Map<Long, Round> rounds = new LinkedHashMap<>();

    private long newest;
    private long retryAtMillis;
    private long tickedAtMillis = Long.MIN_VALUE;
    private long logAtMillis = Long.MIN_VALUE;

    /**
     * @param numbers round numbers that no previous incarnation has used, because a delayed response to such a round
     *     would carry a stale index
     */
    ReadRounds(ReadMeters meters, LongSupplier numbers) {
        this.meters = meters;
        this.numbers = numbers;
    }

    /** Starts a round, with no reads if it is only a retry, and returns its context for the core. */
    long begin(List<PendingRead> reads, long nowMillis) {
        if (!reads.isEmpty()) {
            meters.batchReads.add(reads.size());
        }
        newest = numbers.getAsLong();
        retryAtMillis = nowMillis + RETRY_MILLIS;
        rounds.put(newest, new Round(retryAtMillis, reads));
        return newest;
    }

    /** The reads of that round and of all before it; none for a round that is not open. */
    ConfirmedRound ready(Step.ReadReady ready) {
        List<PendingRead> reads = new ArrayList<>();
        Iterator<Round> oldest = rounds.values().iterator();
        while (rounds.containsKey(ready.context())) {
            reads.addAll(oldest.next().reads());
            oldest.remove();
        }
        return new ConfirmedRound(ready.index(), reads);
    }

    /** The core will not answer this round. */
    void dropped(long context) {
        Round round = rounds.get(context);
        if (round != null && !round.reads().isEmpty()) {
            meters.failedRounds.increment();
        }
        if (context == newest) {
            retryAtMillis = Long.MIN_VALUE;
        }
    }

    /** Whether reads wait for a round that the core will not answer. */
    boolean isDropped() {
        return isOverdue(Long.MIN_VALUE);
    }

    /** Whether reads wait, and need another round. */
    boolean isOverdue(long nowMillis) {
        return !rounds.isEmpty() && nowMillis >= retryAtMillis;
    }

    /** Logs rounds that have become late, and closes the oldest rounds while no client is waiting for them. */
    void tick(long nowMillis, LongPredicate isWaiting) {
        for (Round round : rounds.values()) {
            if (round.lateAtMillis() > tickedAtMillis
                    && round.lateAtMillis() <= nowMillis
                    && nowMillis >= logAtMillis) {
                logAtMillis = nowMillis + LOG_PERIOD_MILLIS;
                LOG.warn("waiting for ReadIndex response took too long, retrying");
                break;
            }
        }
        tickedAtMillis = nowMillis;
        for (Iterator<Round> oldest = rounds.values().iterator(); oldest.hasNext(); oldest.remove()) {
            List<PendingRead> reads = oldest.next().reads();
            if (reads.stream().anyMatch(read -> isWaiting.test(read.id()))) {
                return;
            }
            meters.slowRounds.add(reads.isEmpty() ? 0 : 1);
        }
    }

    /** Removes and returns the reads of all open rounds, whose answers will not reach this incarnation. */
    List<PendingRead> drain() {
        List<PendingRead> open = rounds.values().stream()
                .flatMap(round -> round.reads().stream())
                .toList();
        rounds.clear();
        return open;
    }

    int size() {
        return rounds.size();
    }
}
