package dev.akkad.machine.lineage;

import java.util.OptionalLong;

/**
 * A piece of data: a cluster, a directory, or a state in a backup. A caller that asks only whether two are of one
 * history gives both the same revision.
 *
 * @param clusterId 0 = not known
 */
public record Position(long clusterId, Lineage lineage, long revision) {
    /** A history, however far it has come. */
    public static Position of(Lineage lineage) {
        return of(lineage, 0);
    }

    /** Data whose cluster id is not known. */
    public static Position of(Lineage lineage, long revision) {
        return new Position(0, lineage, revision);
    }

    public Relation relationTo(Position other) {
        Lineage theirs = other.lineage;
        if (lineage.hasId() && lineage.id() == theirs.id()) {
            return lineage.hasOtherSnapshotThan(theirs) ? Relation.DIVERGED : byRevision(other);
        }
        OptionalLong ownBranch = branchFrom(other);
        OptionalLong theirBranch = other.branchFrom(this);
        if (ownBranch.isPresent() && other.revision <= ownBranch.getAsLong()) {
            return Relation.DESCENDED;
        } else if (theirBranch.isPresent() && revision <= theirBranch.getAsLong()) {
            return Relation.BEHIND;
        } else if (ownBranch.isPresent() || theirBranch.isPresent() || sharesAncestorWith(theirs)) {
            return Relation.DIVERGED;
        } else if (differ(lineage.id(), theirs.id())
                || differ(clusterId, other.clusterId)
                || lineage.hasOtherSnapshotThan(theirs)) {
            return Relation.UNRELATED;
        }
        return lineage.isFromSnapshot() && theirs.isFromSnapshot() ? byRevision(other) : Relation.UNKNOWN;
    }

    /** Whether the records show two histories, related or not. */
    public boolean isOfOtherHistoryThan(Position other) {
        Relation relation = new Position(clusterId, lineage, other.revision).relationTo(other);
        return relation != Relation.SAME && relation != Relation.UNKNOWN;
    }

    private Relation byRevision(Position other) {
        if (revision == other.revision) {
            return Relation.SAME;
        }
        return revision < other.revision ? Relation.BEHIND : Relation.DESCENDED;
    }

    /** The last revision that this has of an ancestor; empty if that is none. */
    private OptionalLong branchFrom(Position ancestor) {
        long shared = Long.MAX_VALUE;
        for (Lineage child : lineage.ancestry()) {
            shared = Math.min(shared, child.revision());
            Lineage parent = child.parent();
            if (parent != null && names(parent, ancestor.lineage.inCluster(ancestor.clusterId))) {
                return OptionalLong.of(shared);
            }
        }
        return OptionalLong.empty();
    }

    /** Two that were restored from one snapshot share its ancestors even if they are one history. */
    private boolean sharesAncestorWith(Lineage other) {
        return (differ(lineage.id(), other.id()) || lineage.hasOtherSnapshotThan(other))
                && lineage.ancestry().stream()
                        .skip(1)
                        .anyMatch(own -> other.ancestry().stream()
                                .skip(1)
                                .anyMatch(theirs -> names(own, theirs) || names(theirs, own)));
    }

    /** A cluster id stands only for a history without a record: one with a record would have been named by its id. */
    private static boolean names(Lineage ancestor, Lineage history) {
        return ancestor.hasId()
                ? ancestor.id() == history.id()
                : ancestor.clusterId() != 0
                        && ancestor.clusterId() == history.clusterId()
                        && history.kind() == Lineage.Kind.UNKNOWN;
    }

    private static boolean differ(long one, long other) {
        return one != 0 && other != 0 && one != other;
    }
}
