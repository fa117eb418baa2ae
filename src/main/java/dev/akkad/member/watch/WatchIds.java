package dev.akkad.member.watch;

import java.util.LinkedHashSet;
import java.util.Set;

/** The watch ids in use on one stream. The id of a compacted watch stays in use until the client cancels it. */
final class WatchIds {
    /** Beyond this many compacted watches that were never cancelled, the oldest ids are freed. */
    private static final int COMPACTED_MAX = 100_000;

    private final Set<Long> watching;
    private final Set<Long> compacted = new LinkedHashSet<>();
    private long next;

    /** @param watching a view of the ids of live watchers */
    WatchIds(Set<Long> watching) {
        this.watching = watching;
    }

    boolean isTaken(long id) {
        return watching.contains(id) || compacted.contains(id);
    }

    long pick() {
        while (isTaken(next)) {
            next++;
        }
        return next++;
    }

    void keepCompacted(long id) {
        compacted.add(id);
        if (compacted.size() > COMPACTED_MAX) {
            compacted.remove(compacted.iterator().next());
        }
    }

    /** @return whether compaction had ended a watch with this id */
    boolean freeCompacted(long id) {
        return compacted.remove(id);
    }
}
