package dev.akkad.member.consensus;

import dev.akkad.store.records.LogOverflow;

/** Messages from {@link OverflowKeeper}. */
sealed interface OverflowReply {

    enum Plain implements OverflowReply {
        /** One {@link OverflowCommand.Keep} is on disk. */
        KEPT,
        /** The keeper has stopped and its entries are gone. */
        LOST
    }

    record Found(long to, long after, LogOverflow.Part part) implements OverflowReply {}
}
