package dev.akkad.member;

/**
 * How much may wait at each stage between a client and the store. No flag sets these; the simulation draws tiny ones,
 * so that a dozen clients reach them.
 *
 * @param requests unanswered requests; more are refused
 * @param proposalBytes size of the unanswered writes; more are refused
 * @param uncommittedEntries beyond, writes wait before they are proposed
 * @param unappliedEntries committed and not applied; beyond, writes are refused (semantics 9.2)
 * @param batchBytes size of the entries that are proposed together, or sent in one append
 * @param unstoredBytes applied and not yet in the store on disk; beyond, nothing more is applied
 */
public record QueueLimits(
        int requests,
        long proposalBytes,
        long uncommittedEntries,
        long unappliedEntries,
        int batchBytes,
        long unstoredBytes) {
    /** The log in memory is full at this multiple of {@code logBytesMax}. */
    public static final int LOG_FULL = 8;

    private static final long PROPOSAL_BYTES_MIN = 64L << 20;

    /** The limits of a real member. Waiting writes may take as much as a full log, but not beside one. */
    public static QueueLimits forLog(long logBytesMax) {
        long proposalBytes = Math.max(PROPOSAL_BYTES_MIN, LOG_FULL * logBytesMax);
        return new QueueLimits(50_000, proposalBytes, 20_000, 5_000, 1 << 20, 64L << 20);
    }

    /** What one write of the journal gathers. */
    public long journalWriteBytes() {
        return 8L * batchBytes;
    }

    /** What a leader sends to a follower without an answer: one that slept finds all of it in its heap at once. */
    public long inflightBytes() {
        return 16L * batchBytes;
    }
}
