package dev.akkad.member.consensus.pair;

/** Whether a member could serve alone. Ordinals are sent to peers. */
enum Fitness {
    FIT,
    /** Short of disk or heap, or far behind in applying. */
    STRAINED,
    /** Opening a store or a snapshot, or under a CORRUPT alarm. */
    UNFIT
}
