package dev.akkad.member.client.pending;

import java.util.List;
import java.util.function.LongPredicate;

/** Reads that may be answered once {@code index} is applied. */
public record ConfirmedRound(long index, List<PendingRead> reads) {
    /** Whether no client waits for any of its reads. */
    public boolean isAbandoned(LongPredicate isWaiting) {
        return reads.stream().noneMatch(read -> isWaiting.test(read.id()));
    }
}
