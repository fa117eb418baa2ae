package dev.akkad.machine.mvcc;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The revisions of the keyless records that restores and promotions write to bump the revision. etcd takes them for
 * versions of the empty key, so its compaction drops all but the newest. Here they stay in the store, where they take
 * a few bytes each, and only the hash omits them. Any thread may read.
 */
final class Bumps {
    private final List<Long> revisions = new CopyOnWriteArrayList<>();

    /** In ascending order. */
    void add(long revision) {
        revisions.add(revision);
    }

    int countUpTo(long revision) {
        return (int) revisions.stream().filter(bump -> bump <= revision).count();
    }

    /** Those up to {@code compacted} that a later one has superseded by {@code seenAt}. */
    List<Long> hidden(long compacted, long seenAt) {
        return revisions.stream()
                .limit(Math.max(0, countUpTo(seenAt) - 1))
                .filter(bump -> bump <= compacted)
                .toList();
    }
}
