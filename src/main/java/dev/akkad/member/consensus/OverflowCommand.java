package dev.akkad.member.consensus;

import dev.akkad.raft.Entry;
import java.util.List;

/** Messages to {@link OverflowKeeper}. */
sealed interface OverflowCommand {

    /** @param termBefore term of the entry before the first of {@code entries} */
    record Keep(long termBefore, List<Entry> entries) implements OverflowCommand {}

    /** What follows {@code after} is to go to {@code to}. */
    record Read(long to, long after) implements OverflowCommand {}

    /** Nobody needs it any more. */
    enum Stop implements OverflowCommand {
        INSTANCE
    }
}
