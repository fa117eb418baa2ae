package dev.akkad.member.consensus;

import dev.akkad.raft.Entry;
import java.util.List;

/** Messages to {@link OverflowKeeper}. */
sealed interface OverflowCommand {

    /** @param termBefore term of the entry before the first of {@code entries} */
    record Keep(long termBefore, List<Entry> entries) implements OverflowCommand {}

    /** Reads the entries after index {@code after} for follower {@code to}. */
    record Read(long to, long after) implements OverflowCommand {}

    /** The entries are no longer needed. */
    enum Stop implements OverflowCommand {
        INSTANCE
    }
}
