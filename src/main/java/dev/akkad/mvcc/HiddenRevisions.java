package dev.akkad.mvcc;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * The compacted revisions that a hash omits although the store may still hold them: tombstones, and puts that are not
 * visible at the hashed revision. Merges the keys' histories, so its memory grows with the changed keys, not with their
 * revisions.
 *
 * <p>Create it before scanning the store: a revision leaves the index only after it has left the store. Queries must
 * ascend.
 */
final class HiddenRevisions {
    private final Queue<KeyHistory.Prefix> heap = new PriorityQueue<>(Comparator.comparing(KeyHistory.Prefix::first));

    private final List<Long> hiddenBumps;

    HiddenRevisions(KeyIndex index, Bumps bumps, long compacted, long seenAt) {
        this.hiddenBumps = bumps.hidden(compacted, seenAt);
        for (Iterator<KeyHistory> changed = index.changed(); changed.hasNext(); ) {
            KeyHistory.Prefix hidden = changed.next().hidden(compacted, seenAt);
            if (hidden != null) {
                heap.add(hidden);
            }
        }
    }

    boolean contains(Revision revision) {
        skipTo(revision);
        return (!heap.isEmpty() && heap.element().first().equals(revision))
                || (!hiddenBumps.isEmpty() && hiddenBumps.contains(revision.main()));
    }

    /** Whether there is one with {@code fromMain} ≤ main &lt; {@code toMain}. */
    boolean anyWithin(long fromMain, long toMain) {
        skipTo(new Revision(fromMain, 0));
        return (!heap.isEmpty() && heap.element().first().main() < toMain)
                || hiddenBumps.stream().anyMatch(bump -> bump >= fromMain && bump < toMain);
    }

    private void skipTo(Revision revision) {
        while (!heap.isEmpty() && heap.element().first().compareTo(revision) < 0) {
            KeyHistory.Prefix passed = heap.remove();
            if (passed.advance()) {
                heap.add(passed);
            }
        }
    }
}
