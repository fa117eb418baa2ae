package dev.akkad.tools.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Which stamps can be believed. Revisions only ever come later, so a clock was wrong where the stamps say otherwise.
 */
final class Times {
    /** Clocks that are synchronized differ by less. */
    static final Duration TOLERANCE = Duration.ofSeconds(2);

    private Times() {}

    static boolean isInFuture(Instant stamp, Instant now) {
        return stamp.isAfter(now.plus(TOLERANCE));
    }

    /** Without the snapshots that are stamped in the future, or before one that precedes them. */
    static NavigableSet<Name> believable(NavigableSet<Name> snapshots, Instant now) {
        NavigableSet<Name> believed = new TreeSet<>();
        for (Name snapshot : snapshots) {
            if (!isInFuture(snapshot.time(), now)
                    && (believed.isEmpty()
                            || !snapshot.time().isBefore(believed.last().time()))) {
                believed.add(snapshot);
            }
        }
        return believed;
    }
}
