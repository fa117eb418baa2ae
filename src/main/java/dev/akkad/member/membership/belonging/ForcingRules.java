package dev.akkad.member.membership.belonging;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.raft.Membership;

/** Decides whether {@code --force-new-cluster} counts, and what becomes of the members that it has removed. */
public final class ForcingRules {
    /**
     * The data of the removed member.
     *
     * @param revision of its store
     * @param lastIndex of its log
     */
    public record Data(Lineage lineage, long revision, long appliedIndex, long lastIndex) {}

    /** Whether the removed members have a leader of their own. */
    public enum Leader {
        PRESENT,
        /** They have not had the time to elect one. */
        AWAITED,
        LOST
    }

    public enum Fate {
        /** It has nothing that the forced history lacks, so it exits as removed. */
        LEAVE,
        /** A forced minority must not stop the majority. */
        GO_ON,
        /** It may have writes that the forced history lacks, so it exits with an error and leaves its files. */
        REFUSE
    }

    private ForcingRules() {}

    /**
     * Whether the setting is ignored. It still counts where no other member can have a write that this one lacks, as
     * with two voters and no witness, whose cluster manager may force at every start.
     *
     * @param isSpent whether the last start had it too
     */
    public static boolean isLeftBehind(boolean isSpent, Membership membership, long self) {
        long otherVoters =
                membership.voters().stream().filter(voter -> voter != self).count();
        boolean isPair = membership.witness().exists() && membership.all().size() > 1;
        return isSpent && (isPair || otherVoters >= membership.quorum());
    }

    /** @param forcing the ancestor of {@code theirs} that has branched from this member's history */
    public static Fate fate(Data own, Lineage theirs, Lineage forcing, Leader leader) {
        Position position = Position.of(own.lineage(), highestRevision(own, forcing));
        if (position.relationTo(Position.of(theirs, theirs.revision())) == Relation.BEHIND) {
            return Fate.LEAVE;
        }
        return leader == Leader.LOST ? Fate.REFUSE : Fate.GO_ON;
    }

    /** Each entry after the branch that is not applied yet may be a write, however far the store is behind. */
    private static long highestRevision(Data own, Lineage forcing) {
        long unapplied = own.lastIndex() - Math.max(own.appliedIndex(), forcing.index());
        return unapplied <= 0 ? own.revision() : Math.max(own.revision(), forcing.revision()) + unapplied;
    }

    /** Who forces a cluster has given up the other members' files. After a restore, they may be the right ones. */
    static boolean maySetAside(Lineage files, Lineage cluster) {
        return switch (Position.of(files).relationTo(Position.of(cluster))) {
            case SAME -> true;
            case BEHIND -> cluster.forcingOf(files.id()).isPresent();
            case UNKNOWN -> !files.hasId();
            case DESCENDED, DIVERGED, UNRELATED -> false;
        };
    }
}
