package dev.akkad.member;

/** Why a member cannot go on: decides the exit code, and whether starting it again can help. */
public enum ExitReason {
    /** The disk refuses, or what is on it is damaged. */
    DISK,
    /** State may be wrong: nothing may be served from it. */
    INVARIANT,
    /** An actor failed again and again: what keeps it from working may be gone at the next start. */
    FAILING,
    /** The actor system is gone and does not come back. */
    TERMINATED,
    /** A port, or the other members, do not allow this start. */
    REFUSED,
    /** The member has lost what it promised the others: it must come back as a new one. */
    FORGOTTEN,
    /** The member was removed from the cluster: there is nothing left to do for it. */
    REMOVED
}
