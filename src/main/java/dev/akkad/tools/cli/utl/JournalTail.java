package dev.akkad.tools.cli.utl;

import dev.akkad.raft.Entry;
import dev.akkad.raft.RaftEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Folds a journal's events into the entries that follow a store. Unlike a {@code RaftLog}, it keeps no others. */
final class JournalTail {
    /** Contiguous up to the end of the log, in an intact journal. */
    final Deque<Entry> entries = new ArrayDeque<>();

    private long storedIndex;
    private long storedTerm;
    private boolean followsStore = true;
    private long baseIndex;
    private long installedIndex;
    private boolean runsAhead;
    private long bytes;

    JournalTail(long storedIndex, long storedTerm) {
        this.storedIndex = storedIndex;
        this.storedTerm = storedTerm;
    }

    void add(RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            dropFrom(appended.entries().get(0).index());
            appended.entries().forEach(this::append);
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            dropFrom(0);
            baseIndex = installed.index();
            installedIndex = installed.index();
            compare(installed.index(), installed.term());
        } else if (event instanceof RaftEvent.LogCompacted compacted) {
            baseIndex = Math.max(baseIndex, compacted.index());
        } else if (event instanceof RaftEvent.Committed committed) {
            runsAhead = committed.runsAhead();
        }
    }

    private void dropFrom(long index) {
        while (!entries.isEmpty() && entries.getLast().index() >= index) {
            bytes -= entries.removeLast().data().length();
        }
        followsStore |= index <= storedIndex;
    }

    private void append(Entry entry) {
        compare(entry.index(), entry.term());
        if (entry.index() > storedIndex) {
            entries.add(entry);
            bytes += entry.data().length();
        }
    }

    private void compare(long index, long term) {
        if (index == storedIndex) {
            followsStore = term == storedTerm;
        }
    }

    /** The last snapshot that replaced the log; 0 = none. */
    long installedIndex() {
        return installedIndex;
    }

    /** That snapshot takes the place of the store. */
    void adopted(long term) {
        storedIndex = installedIndex;
        storedTerm = term;
    }

    /** Whether the member could answer for entries that it had yet to write. */
    boolean runsAhead() {
        return runsAhead;
    }

    long bytes() {
        return bytes;
    }

    long lastIndex() {
        return Math.max(baseIndex, entries.isEmpty() ? 0 : entries.getLast().index());
    }

    /** Why the log cannot be applied to the store, if it goes beyond it. */
    Optional<String> misfit() {
        long first = entries.isEmpty() ? baseIndex + 1 : entries.getFirst().index();
        if (first > storedIndex + 1) {
            return Optional.of(
                    "neither the store nor the journal has entries %d to %d".formatted(storedIndex + 1, first - 1));
        }
        return followsStore || entries.isEmpty()
                ? Optional.empty()
                : Optional.of("the journal has another entry %d than the store, of term %d, has applied"
                        .formatted(storedIndex, storedTerm));
    }
}
