package dev.akkad.member.membership.belonging;

import dev.akkad.machine.lineage.Lineage;
import java.util.Map;
import java.util.Set;

/** What a member knows of its own history. Only {@link Named} has an id, and each of the others becomes that. */
public sealed interface Self {
    /** Its id and its snapshot, as it announces them. */
    Lineage lineage();

    record Named(Lineage lineage) implements Self {}

    /** It is new, behind, or of an older release, and has to trust its peers. */
    record Newcomer(Lineage lineage) implements Self {}

    /** It needs no peer to found its history, so a peer with an id is of another one. */
    record LoneFounder(Lineage lineage) implements Self {}

    /**
     * Its snapshot may have been restored before, and that earlier cluster may still run.
     *
     * @param hasRun whether its log had grown since the restore when it started
     * @param isPublished whether its own data show that it has served
     * @param ofSameSnapshot the histories of which some peer announces that they began with its snapshot
     * @param hasServedIn by history, whether an earlier disk of this member has served there, as far as that is known
     */
    record Restored(
            Lineage lineage,
            boolean hasRun,
            boolean isPublished,
            Set<Long> ofSameSnapshot,
            Map<Long, Boolean> hasServedIn)
            implements Self {}
}
