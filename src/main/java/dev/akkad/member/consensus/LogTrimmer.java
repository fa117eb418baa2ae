package dev.akkad.member.consensus;

import dev.akkad.base.heap.HeapPool;
import dev.akkad.member.consensus.snapshot.TransferTiming;
import dev.akkad.member.health.meter.Milestones;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Durations;
import dev.akkad.raft.Raft;
import java.util.function.LongPredicate;

/**
 * Decides when and how far the log is compacted. Never past the store's durable index, so that journal and store
 * together are always complete. And not past the entries that a follower needs after its snapshot, unless memory runs
 * short.
 *
 * <p>A log with too many entries keeps {@code catchUpEntries} of them. One with too many bytes keeps as many of those
 * as fit into half of its limit, and until memory runs short also what a recently heard follower lacks.
 * A member without peers keeps no bytes for them: whoever joins starts from a snapshot. Nothing is held back for a
 * replica, because a log that is short of memory slows all writes.
 */
final class LogTrimmer {
    /** Each compaction is a journal record, so one that a follower holds back waits for this fraction of the log. */
    private static final int WORTHWHILE_DIVISOR = 4;

    /** A member without peers drops the stored entries from this size on. */
    static final long ALONE_BYTES_MAX = 8L << 20;

    /** What stays for peers while disk space is low: one that returns may have no room for a snapshot. */
    private static final long SHED_TO_BYTES = 4 << 20;

    /** A member without peers gives up a log of this size for disk space. */
    private static final long SHED_ALONE_BYTES = 1 << 20;

    private final MemberSettings.Limits limits;
    private final HeapPool heap;
    private final long absenceTicks;
    private final LongPredicate isReplica;
    private long applied;
    private long durable;
    private long asked;
    private long awaited;
    private long undeliverable;
    private long undeliverableToAny;
    private boolean isShedding;

    LogTrimmer(MemberSettings.Limits limits, MemberSettings.Timing timing, LongPredicate isReplica, HeapPool heap) {
        this.heap = heap;
        this.isReplica = isReplica;
        this.limits = limits;
        this.absenceTicks = Durations.ratio(TransferTiming.of(timing).absence(), timing.tick());
    }

    void applied(long appliedIndex, long durableIndex) {
        applied = appliedIndex;
        durable = durableIndex;
    }

    void durable(long durableIndex) {
        durable = Math.max(durable, durableIndex);
    }

    /** While disk space is low, the log is cut as far as the followers allow: without any, until nothing is left. */
    void space(boolean isLow, Raft raft) {
        isShedding = isLow
                && (isAlone(raft)
                        ? raft.logBytes() > SHED_ALONE_BYTES || isShedding && raft.firstIndex() <= raft.lastIndex()
                        : raft.logBytes() > 2 * SHED_TO_BYTES);
    }

    private static boolean isAlone(Raft raft) {
        return raft.membership().all().size() == 1;
    }

    /** A follower cannot take the entry at {@code index}. Once that is compacted, it is sent a snapshot instead. */
    void undeliverable(long index) {
        undeliverable = index;
    }

    /** The same with replicas included. They wait for their snapshot until no other follower needs the entry. */
    void undeliverableToAny(long index) {
        undeliverableToAny = index;
    }

    /**
     * Index to compact to now, 0 = not yet. Entries and bytes both trigger it.
     *
     * @param neededAfter index after which a follower needs the entries
     */
    long compactTo(Raft raft, long neededAfter) {
        long done = Math.max(asked, raft.firstIndex() - 1);
        long upTo = durable > done ? Math.min(durable, wanted(raft, neededAfter)) : 0;
        if (upTo > done) {
            Milestones.savedSnapshot(upTo);
        } else if (durable > done && raft.logBytes() > ALONE_BYTES_MAX && isAlone(raft)) {
            upTo = durable; // many times a second under load, so not logged
        } else {
            return 0;
        }
        asked = upTo;
        return upTo;
    }

    /** Whether to ask the store for a write now, because the log would be cut further if the store held more. */
    boolean needsStore(Raft raft, long neededAfter) {
        long wanted = awaited > durable || applied <= durable ? 0 : wanted(raft, neededAfter);
        if (wanted <= durable) {
            return false;
        }
        awaited = wanted;
        return true;
    }

    /** How far the log would be compacted if the store held all that is applied. */
    private long wanted(Raft raft, long neededAfter) {
        long base = raft.firstIndex() - 1;
        long bytesMax = heap.scaled(limits.logBytesMax());
        boolean isShortOfMemory = raft.logBytes() > LogPressure.HIGH * bytesMax;
        long pinned = isShortOfMemory ? Long.MAX_VALUE : neededAfter;
        long upTo = 0;
        if (applied - base >= limits.snapshotEntries() + limits.catchUpEntries()) {
            upTo = unlessHeldBack(applied - limits.catchUpEntries(), pinned, base);
        }
        if (raft.logBytes() > bytesMax) {
            long allowed =
                    unlessHeldBack(applied, isShortOfMemory ? pinned : Math.min(pinned, slowestMatch(raft)), base);
            if (allowed > upTo) {
                upTo = Math.max(upTo, Math.min(allowed, beforeReserve(raft, bytesMax / 2)));
            }
        }
        if (isShedding) {
            upTo = Math.max(
                    upTo,
                    Math.min(
                            Math.min(applied, isAlone(raft) ? applied : beforeReserve(raft, SHED_TO_BYTES)),
                            Math.min(pinned, slowestMatch(raft))));
        }
        if (undeliverableToAny > base
                && undeliverableToAny <= Math.min(applied, Math.min(neededAfter, slowestMatch(raft)))) {
            upTo = Math.max(upTo, undeliverableToAny);
        }
        return undeliverable <= applied ? Math.max(upTo, undeliverable) : upTo;
    }

    private static long unlessHeldBack(long upTo, long pinned, long base) {
        if (pinned >= upTo) {
            return upTo;
        }
        return pinned - base > (upTo - base) / WORTHWHILE_DIVISOR ? pinned : 0;
    }

    /** The lowest match index among the followers that were heard recently and that the log can still serve. */
    private long slowestMatch(Raft raft) {
        long slowest = Long.MAX_VALUE;
        for (long id : raft.progress().keySet()) {
            long match = raft.matchIndex(id);
            if (match > 0
                    && match >= raft.firstIndex() - 1
                    && raft.silentTicks(id) < absenceTicks
                    && !isReplica.test(id)) {
                slowest = Math.min(slowest, match);
            }
        }
        return slowest;
    }

    /** The index before the newest entries that are kept for followers. */
    private long beforeReserve(Raft raft, long bytesMax) {
        long index = raft.lastIndex();
        long lowest = Math.max(raft.firstIndex() - 1, index - limits.catchUpEntries());
        long room = bytesMax;
        while (index > lowest && (room -= raft.sizeBytes(index)) >= 0) {
            index--;
        }
        return index;
    }
}
