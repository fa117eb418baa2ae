package dev.akkad.machine.mvcc;

/** At one of several ascending revisions. */
interface RevisionCursor {
    /** The first of those that are left. */
    Revision first();

    /** Moves to the next revision. Returns false if there is none. */
    boolean advance();
}
