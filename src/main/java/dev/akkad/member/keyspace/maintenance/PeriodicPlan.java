package dev.akkad.member.keyspace.maintenance;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides when to compact, and to which revision, so that the last {@code periodMillis} of history are kept.
 *
 * <p>Every {@link #lookMillis} the caller calls {@link #due} and then {@link #saw}. With a period of an hour or more,
 * that is every six minutes; the first compaction comes after one period, later ones hourly. A failed compaction is due
 * again at the next check.
 */
final class PeriodicPlan {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final int LOOKS = 10;

    private final long periodMillis;
    private final long lookMillis;
    private final Deque<Long> seen = new ArrayDeque<>();
    private boolean hasBegun;
    private long doneMillis;
    private long doneRevision;

    PeriodicPlan(long periodMillis, long nowMillis, long revision) {
        this.periodMillis = periodMillis;
        this.lookMillis = Math.max(1, Math.min(periodMillis, HOUR_MILLIS) / LOOKS);
        this.doneMillis = nowMillis;
        seen.add(revision);
    }

    long lookMillis() {
        return lookMillis;
    }

    /** @return the revision to compact to now, 0 = nothing to do */
    long due(long nowMillis) {
        long revision = seen.element();
        long wait = hasBegun ? Math.min(periodMillis, HOUR_MILLIS) : periodMillis;
        if (nowMillis - doneMillis < wait || revision == doneRevision) {
            return 0;
        }
        hasBegun = true;
        return revision;
    }

    /** Records the current revision. The oldest sample kept is about one period old. */
    void saw(long revision) {
        seen.add(revision);
        if (seen.size() > periodMillis / lookMillis + 1) {
            seen.remove();
        }
    }

    /** Records that the compaction to {@code revision}, due at {@code dueMillis}, succeeded. */
    void done(long dueMillis, long revision) {
        doneMillis = dueMillis;
        doneRevision = revision;
    }
}
