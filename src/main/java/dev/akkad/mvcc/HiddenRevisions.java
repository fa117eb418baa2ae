package dev.akkad.mvcc;

import java.util.List;

/**
 * The compacted revisions that a hash omits although the store may still hold them: tombstones, and puts that are not
 * visible at the hashed revision. Merges the keys' histories, so its memory grows with the changed keys, not with their
 * revisions.
 *
 * <p>Create it before scanning the store: a revision leaves the index only after it has left the store. Queries must
 * ascend.
 */
final class HiddenRevisions {
    private final RevisionHeap heap = new RevisionHeap();

    private final List<Long> hiddenBumps;

    HiddenRevisions(KeyIndex index, Bumps bumps, long compacted, long seenAt) {
        this.hiddenBumps = bumps.hidden(compacted, seenAt);
        UnsettledKeys unsettled = index.unsettled();
        for (int handle = 0, end = unsettled.end(); handle < end; handle++) {
            KeyHistory history = unsettled.get(handle);
            KeyHistory.Prefix hidden = history == null ? null : history.hidden(compacted, seenAt);
            if (hidden != null) {
                heap.add(hidden);
            }
        }
    }

    boolean contains(long main, long sub) {
        heap.removeBefore(main, sub);
        return heap.startsWith(main, sub) || !hiddenBumps.isEmpty() && hiddenBumps.contains(main);
    }

    /** Whether there is one with {@code fromMain} ≤ main &lt; {@code toMain}. */
    boolean anyWithin(long fromMain, long toMain) {
        heap.removeBefore(fromMain, 0);
        return heap.startsBefore(toMain, 0) || hiddenBumps.stream().anyMatch(bump -> bump >= fromMain && bump < toMain);
    }
}
