package dev.akkad.member.membership.recovery;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.witness.WitnessId;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What data know of the clusters that they come from, by which they recognize their witness.
 *
 * @param witnessId the one in their log; 0 = none
 * @param formerMembers those of a snapshot file, which names no history
 */
public record Kin(Lineage lineage, long witnessId, Set<Long> formerMembers) {
    public static final Kin UNKNOWN = new Kin(Lineage.UNKNOWN, 0, Set.of());

    /** Whether one of those clusters has set this id up. */
    public boolean owns(WitnessId id) {
        return id.id() == witnessId || id.marker().isOf(lineage) || !Collections.disjoint(id.members(), formerMembers);
    }

    /**
     * Whether a witness with these ids is theirs. It may also hold the id of a history that has followed them, of
     * which they know nothing. A history that was founded empty follows none.
     */
    boolean ownsWitness(List<WitnessId> ids) {
        List<WitnessId> own = ids.stream().filter(this::owns).toList();
        Set<Long> foundings = new HashSet<>(List.of(0L));
        lineage.ancestry().forEach(ancestor -> foundings.add(ancestor.id()));
        own.forEach(id ->
                Collections.addAll(foundings, id.marker().history(), id.marker().founding()));
        return !own.isEmpty()
                && ids.stream()
                        .allMatch(id ->
                                id.isFenced() || foundings.contains(id.marker().founding()));
    }
}
