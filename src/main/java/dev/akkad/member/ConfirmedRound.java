package dev.akkad.member;

import java.util.List;

/** Reads that may be answered once {@code index} is applied. */
record ConfirmedRound(long index, List<PendingRead> reads) {}
