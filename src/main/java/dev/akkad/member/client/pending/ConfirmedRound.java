package dev.akkad.member.client.pending;

import java.util.List;

/** Reads that may be answered once {@code index} is applied. */
public record ConfirmedRound(long index, List<PendingRead> reads) {}
