package dev.akkad.member.consensus.journal;

import dev.akkad.raft.RaftEvent;
import java.util.List;

/** The unit of persistence: the events of one or more steps of the core, in order. */
public record JournalRecord(List<RaftEvent> events) {
    /** Highest log index that this record refers to, 0 = none. */
    long raftIndex() {
        long index = 0;
        for (RaftEvent event : events) {
            if (event instanceof RaftEvent.EntriesAppended appended) {
                long last =
                        appended.entries().get(appended.entries().size() - 1).index();
                index = Math.max(index, last);
            } else if (event instanceof RaftEvent.Committed committed) {
                index = Math.max(index, committed.index());
            }
        }
        return index;
    }

    /** Index of the log base that this record carries (from a compaction or snapshot), 0 = none. */
    long compactedTo() {
        long index = 0;
        for (RaftEvent event : events) {
            if (event instanceof RaftEvent.LogCompacted compacted) {
                index = Math.max(index, compacted.index());
            } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
                index = Math.max(index, installed.index());
            }
        }
        return index;
    }
}
