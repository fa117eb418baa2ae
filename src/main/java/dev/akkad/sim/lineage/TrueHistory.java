package dev.akkad.sim.lineage;

import dev.akkad.member.runtime.supervision.ExitReason;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What only the checks know of a history. */
final class TrueHistory {
    /** Those of all acknowledged writes. */
    final SortedSet<String> keys;

    /** The history that it was forced from, whose id its first store still has. */
    final @Nullable TrueHistory forcedFrom;

    /** Why its members may exit now. */
    final Set<ExitReason> exits = EnumSet.noneOf(ExitReason.class);

    /** As first stored by any member; 0 = none yet. */
    long id;

    boolean mayBeSuperseded;
    boolean mayBeSetAside;

    TrueHistory(Set<String> keys, @Nullable TrueHistory forcedFrom) {
        this.keys = new TreeSet<>(keys);
        this.forcedFrom = forcedFrom;
    }
}
