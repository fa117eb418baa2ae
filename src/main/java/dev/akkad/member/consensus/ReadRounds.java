package dev.akkad.member.consensus;

import dev.akkad.base.Defect;
import dev.akkad.member.meter.ReadMeters;
import dev.akkad.member.state.ConfirmedRound;
import dev.akkad.member.state.PendingRead;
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
 * Linearizable reads on their way through ReadIndex: all reads that wait together share one round.
 *
 * <p>The answer to a round also serves every round before it, whose reads came even earlier. So a round that is late is
 * not given up: another one follows it, and whichever answer comes first counts.
 */
final class ReadRounds {
    private static final Logger LOG = LoggerFactory.getLogger(ReadRounds.class);
    static final long RETRY_MILLIS = 500;

    private record Round(long lateAtMillis, List<PendingRead> reads) {}

    private final ReadMeters meters;
    private final LongSupplier numbers;

    /** Oldest first. */
    private final Map<Long, Round> rounds = new LinkedHashMap<>();

    private long begun;
    private long newest;
    private long retryAtMillis;
    private long tickedAtMillis = Long.MIN_VALUE;

    /**
     * @param numbers never one that a former life of this member may have used: an answer to that is still on its way,
     *     perhaps, and tells an older index
     */
    ReadRounds(ReadMeters meters, LongSupplier numbers) {
        this.meters = meters;
        this.numbers = numbers;
    }

    /** Starts a round, without reads if it only repeats the question, and gives the number to ask the core with. */
    long begin(List<PendingRead> reads, long nowMillis) {
        if (!reads.isEmpty()) {
            meters.batchReads.add(reads.size());
        }
        begun++;
        newest = Defect.READ_NUMBERS_REUSED.isOn() ? begun : numbers.getAsLong();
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

    /** Whether reads wait, and need another round. */
    boolean isOverdue(long nowMillis) {
        return !rounds.isEmpty() && nowMillis >= retryAtMillis;
    }

    /** Tells of rounds that have become late, and closes the oldest as long as nobody waits for them. */
    void tick(long nowMillis, LongPredicate isWaiting) {
        for (Round round : rounds.values()) {
            if (round.lateAtMillis() > tickedAtMillis && round.lateAtMillis() <= nowMillis) {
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

    /** Takes back the reads of all rounds: nobody will hear their answers. */
    List<PendingRead> drain() {
        List<PendingRead> open = rounds.values().stream()
                .flatMap(round -> round.reads().stream())
                .toList();
        rounds.clear();
        return Defect.READS_DIE_WITH_RAFT.isOn() ? List.of() : open;
    }

    int size() {
        return rounds.size();
    }
}
