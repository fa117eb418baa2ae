package dev.akkad.raft;

import static dev.akkad.base.Checks.violation;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how much of the in-memory log is on disk.
 *
 * <p>Writes finish in order. A pending write whose entries are replaced must not count for the new entries at the same
 * indexes, which may have another term. So a truncation clips both the durable index and the pending writes.
 */
final class Durability {
    private static final class Write {
        final long sequence;
        long lastIndex;

        Write(long sequence, long lastIndex) {
            this.sequence = sequence;
            this.lastIndex = lastIndex;
        }
    }

    private final Deque<Write> pending = new ArrayDeque<>();
    private long sequence;
    private long persisted;
    private long index;
    // The oldest write that was pending at the last tick, 0 = none.
    private long oldestAtTick;
    private boolean slow;

    Durability(long index) {
        this.index = index;
    }

    /** Last index that is durable. */
    long index() {
        return index;
    }

    /** Sequence of the last step with events. */
    long sequence() {
        return sequence;
    }

    /** Sequence that the current step gets if it has events. */
    long nextSequence() {
        return sequence + 1;
    }

    /** Last sequence that is durable. */
    long persisted() {
        return persisted;
    }

    void tick() {
        long oldest = pending.isEmpty() ? 0 : pending.element().sequence;
        slow = oldest != 0 && oldest == oldestAtTick;
        oldestAtTick = oldest;
    }

    /** Whether a write stayed pending for a whole tick. */
    boolean isSlow() {
        return slow;
    }

    /** Registers the write of a step that left the log ending at {@code lastIndex}. */
    void wrote(long lastIndex) {
        sequence++;
        pending.add(new Write(sequence, lastIndex));
    }

    /** Entries after {@code lastIndex} were replaced. */
    void clip(long lastIndex) {
        index = Math.min(index, lastIndex);
        for (Write write : pending) {
            write.lastIndex = Math.min(write.lastIndex, lastIndex);
        }
    }

    void persisted(long upTo) {
        if (upTo > sequence) {
            throw violation("sequence %d reported as persisted, but the last write is %d", upTo, sequence);
        }
        persisted = Math.max(persisted, upTo);
        while (!pending.isEmpty() && pending.element().sequence <= upTo) {
            index = Math.max(index, pending.remove().lastIndex);
        }
    }
}
