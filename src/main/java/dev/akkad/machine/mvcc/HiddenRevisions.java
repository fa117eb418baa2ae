package dev.akkad.machine.mvcc;

import java.util.List;

/**
 * The compacted revisions that a hash omits although the store may still hold them: tombstones, and puts that are not
 * visible at the hashed revision. It merges the keys' histories in runs, so that millions of them take a few bytes
 * each.
 *
 * <p>Create it before scanning the store: a revision leaves the index only after it has left the store. Queries must
 * ascend.
 */
final class HiddenRevisions {
    private static final int RUN_KEYS = 8192;

    private final RevisionHeap heap = new RevisionHeap();

    private final List<Long> hiddenBumps;

    HiddenRevisions(KeyIndex index, Bumps bumps, long compacted, long seenAt) {
        this.hiddenBumps = bumps.hidden(compacted, seenAt);
        RevisionHeap run = new RevisionHeap();
        index.visitChanged(history -> {
            KeyHistory.Prefix hidden = history.hidden(compacted, seenAt);
            if (hidden != null) {
                (heap.size() < RUN_KEYS ? heap : run).add(hidden);
            }
            if (run.size() == RUN_KEYS) {
                heap.add(new RevisionRun(run));
            }
        });
        if (run.size() > 0) {
            heap.add(new RevisionRun(run));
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
