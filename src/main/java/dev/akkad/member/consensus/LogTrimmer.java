package dev.akkad.member.consensus;

import dev.akkad.member.MemberSettings;
import dev.akkad.member.Milestones;
import dev.akkad.raft.Raft;

/**
 * Decides when and how far the log is compacted. Never past the store's durable index, so that journal and store
 * together are always complete. And not past the entries that a follower needs after its snapshot, unless memory runs
 * short.
 */
final class LogTrimmer {
    private final MemberSettings.Limits limits;
    private long applied;
    private long durable;
    private long asked;
    private long awaited;

    LogTrimmer(MemberSettings.Limits limits) {
        this.limits = limits;
    }

    void applied(long appliedIndex, long durableIndex) {
        applied = appliedIndex;
        durable = durableIndex;
    }

    void durable(long durableIndex) {
        durable = Math.max(durable, durableIndex);
    }

    /**
     * Index to compact to now, 0 = not yet. Entries and bytes both trigger it.
     *
     * @param neededAfter index after which a follower needs the entries
     */
    long compactTo(Raft raft, long neededAfter) {
        long base = raft.firstIndex() - 1;
        long upTo = 0;
        if (raft.logBytes() > limits.logBytesMax()) {
            upTo = durable;
        } else if (applied - base >= limits.snapshotEntries() + limits.catchUpEntries()) {
            upTo = Math.min(durable, applied - limits.catchUpEntries());
        }
        if (raft.logBytes() <= LogPressure.HIGH * limits.logBytesMax()) {
            upTo = Math.min(upTo, neededAfter);
        }
        if (upTo <= base || upTo <= asked) {
            return 0;
        }
        asked = upTo;
        Milestones.savedSnapshot(upTo);
        return upTo;
    }

    /** Whether to ask the store for a write now, because the log would be cut further if the store held more. */
    boolean needsStore(Raft raft) {
        boolean isLong = applied - (raft.firstIndex() - 1) >= limits.snapshotEntries() + limits.catchUpEntries();
        long wanted = raft.logBytes() > limits.logBytesMax() ? applied : isLong ? applied - limits.catchUpEntries() : 0;
        if (wanted <= durable || awaited > durable) {
            return false;
        }
        awaited = wanted;
        return true;
    }
}
