package dev.akkad.member.runtime.supervision;

/** Why a member ends. Determines the exit code, and whether starting it again can help. */
public enum ExitReason {
    /** A disk operation failed, or the data on disk is damaged. */
    DISK,
    /** With {@code --autopilot} only: the data are damaged, and the host rebuilds the member. */
    DAMAGED,
    /** State may be wrong: nothing may be served from it. */
    INVARIANT,
    /** An actor failed too often; the cause may be gone at the next start. */
    FAILING,
    /** The actor system of the member terminated. */
    TERMINATED,
    /** A port is unavailable, or the other members refuse this start. */
    REFUSED,
    /** The member has lost its data; it must be removed and added again. */
    FORGOTTEN,
    /** The member was removed from the cluster. */
    REMOVED,
    /** With {@code --autopilot} only: it was removed, and the host asks the leader whether it is to rejoin. */
    REPLACED;

    public static final String REMOVAL = "the member has been permanently removed from the cluster";
}
