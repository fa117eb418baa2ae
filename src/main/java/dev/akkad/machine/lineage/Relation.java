package dev.akkad.machine.lineage;

/** What one piece of data is to another, by their records. None of these replaces a comparison of hashes. */
public enum Relation {
    SAME,
    /** The other has all its revisions, and has gone on or branched from there. */
    BEHIND,
    /** The other is behind it. */
    DESCENDED,
    /** They have a common past, and each may have revisions that the other lacks. */
    DIVERGED,
    /** They are of two histories, and no common past is recorded. */
    UNRELATED,
    /** The records cannot tell. That is no evidence of sameness. */
    UNKNOWN
}
