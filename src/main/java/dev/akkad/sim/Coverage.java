package dev.akkad.sim;

import java.util.ArrayList;
import java.util.List;

/** What must have happened somewhere in a long sweep, or it has tested less than it says. */
public final class Coverage {
    /** Seeds from which on each of these is expected. */
    public static final long SEEDS_MIN = 500;

    /** Before the name of a kind of actor: each kind that was spawned must have been struck. */
    static final String SPAWNED = "spawned: ";

    static final String STRUCK = "struck: ";

    private static final List<String> BRANCHES = List.of(
            "actor systems rebuilt",
            "answers lost",
            "compactions answered",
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
            "packets lost",
            "packets of the dead",
            "packets reordered",
            "packets replayed late",
            "reads during an adoption",
            "refused: COMPACTED",
            "refused: DONE_WITHOUT_ANSWER",
            "refused: NO_SPACE",
            "refused: TOO_MANY_REQUESTS",
            "requests lost",
            "respites",
            "snapshots installed",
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

    /** What never happened. */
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
