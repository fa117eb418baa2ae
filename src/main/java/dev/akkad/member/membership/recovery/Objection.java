package dev.akkad.member.membership.recovery;

/**
 * A sign that a recovery would harm a cluster, or run beside it.
 *
 * @param subject tells two objections of one reason apart
 * @param seen one or more sentences, with the remedy
 */
public record Objection(Reason reason, long subject, String seen) {
    public static final Objection BACKUP =
            new Objection(Reason.BACKUP_ADVANCES, 0, "The backup's heartbeat advances, so its cluster still serves.");

    /** The ordinals are stored, so add constants only at the end. */
    public enum Reason {
        STILL_SERVES,
        BACKUP_ADVANCES,
        WITNESS_UNNAMED,
        WITNESS_UNREACHABLE,
        WITNESS_EMPTY,
        WITNESS_FOREIGN
    }

    /** The same whenever the same is seen. */
    public long key() {
        return subject << Byte.SIZE | reason.ordinal() + 1;
    }

    /** Whether the witness may yet turn out to be the old cluster's. */
    boolean leavesFenceOwed() {
        return reason == Reason.WITNESS_UNREACHABLE || reason == Reason.WITNESS_EMPTY;
    }
}
