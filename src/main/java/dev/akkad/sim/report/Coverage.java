package dev.akkad.sim.report;

import dev.akkad.sim.options.Fault;
import java.util.ArrayList;
import java.util.List;

/** The events that a long sweep must have seen at least once; otherwise it tested less than it claims. */
public final class Coverage {
    /** Coverage is demanded of sweeps with at least this many seeds. */
    public static final long SEEDS_MIN = 500;

    /** Counter prefix for a kind of actor. Each kind that was spawned must also have been struck. */
    public static final String SPAWNED = "spawned: ";

    public static final String STRUCK = "struck: ";

    private static final List<String> BRANCHES = List.of(
            "announcements",
            "answers lost",
            "compactions answered",
            "connections given up",
            "copies taken",
            "died after a write",
            "died before a write",
            "disks rotten",
            "ended by itself: DISK",
            "ended by itself: FORGOTTEN",
            "ended by itself: INVARIANT",
            "ended by itself: REMOVED",
            "hashes compared",
            "leaders stalled beyond an election time-out",
            "learners added",
            "learners promoted",
            "leases expired",
            "leases renewed",
            "log compactions",
            "members removed",
            "operations searched",
            "outcomes unknown",
            "packets clogged",
            "packets cut off",
            "packets doubled",
            "packets frozen",
            "packets lost",
            "packets of the dead",
            "packets reordered",
            "packets replayed late",
            "reads answered by a starting member",
            "reads during an adoption",
            "reads of an announced index",
            "refused: COMPACTED",
            "refused: DONE_WITHOUT_ANSWER",
            "refused: NO_SPACE",
            "refused: TOO_MANY_REQUESTS",
            "requests lost",
            "respites",
            "snapshots installed",
            "exits detected",
            "false alarms",
            "snapshots received",
            "strangers refused",
            "users deleted",
            "voters added",
            "watch events",
            "watch progress",
            "watches met a compaction",
            "watches resumed",
            "writes failed",
            "writes refused by a full disk");

    private Coverage() {}

    /** The required events that never happened. */
    public static List<String> missing(Tally tally) {
        List<String> missing = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            if (tally.of("fault " + fault.key()) == 0) {
                missing.add("fault " + fault.key());
            }
        }
        for (String branch : BRANCHES) {
            if (tally.of(branch) == 0) {
                missing.add(branch);
            }
        }
        tally.all().keySet().stream()
                .filter(what -> what.startsWith(SPAWNED))
                .map(what -> STRUCK + what.substring(SPAWNED.length()))
                .filter(struck -> tally.of(struck) == 0)
                .forEach(missing::add);
        return missing;
    }
}
