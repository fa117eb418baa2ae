package dev.akkad.store.records;

import dev.akkad.raft.Entry;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Spill space for a leader's log entries that a follower still needs but that do not fit in memory. It is not durable:
 * the entries are lost on close or exit, and are never the only copy of any state.
 */
public interface LogOverflow extends Closeable {
    /** @param termBefore term of the entry before {@code entries}, which must directly follow those appended before */
    void append(long termBefore, List<Entry> entries) throws IOException;

    /** Returns some entries after {@code index}, which is an appended entry or the one just before the first. */
    Part after(long index) throws IOException;

    /** @param termBefore term of the entry before; {@code entries} are empty at the end */
    record Part(long termBefore, List<Entry> entries) {
        public Part {
            entries = List.copyOf(entries);
        }
    }
}
