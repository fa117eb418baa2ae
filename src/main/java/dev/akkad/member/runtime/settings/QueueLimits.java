package dev.akkad.member.runtime.settings;

import dev.akkad.base.SizeLimits;

/**
 * Limits on the backlog at each stage between a client and the store. No flag sets these; the simulation draws tiny
 * ones, so that a dozen clients reach them.
 *
 * @param requests unanswered requests; more are refused
 * @param proposalBytes size of the unanswered writes; more are refused
 * @param uncommittedEntries above this, writes wait before they are proposed
 * @param unappliedEntries committed and not applied; above this, writes are refused
 * @param batchBytes size of the entries that are proposed together, or sent in one append
 * @param unstoredBytes applied and not yet in the store on disk; above this, applying pauses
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

    /** The production limits. Pending writes may use as much memory as a full log, but not in addition to one. */
    public static QueueLimits forLog(long logBytesMax) {
        long proposalBytes = Math.max(PROPOSAL_BYTES_MIN, LOG_FULL * logBytesMax);
        return new QueueLimits(50_000, proposalBytes, 20_000, 5_000, SizeLimits.BATCH_BYTES, 64L << 20);
    }

    /** So many deletes and revocations may wait even while other requests are refused. */
    public int reservedDeletes() {
        return requests / 16;
    }

    /** Size limit of one journal write. */
    public long journalWriteBytes() {
        return 8L * batchBytes;
    }

    /** Limit of unacknowledged appends per follower; a paused follower receives all of them at once when it resumes. */
    public long inflightBytes() {
        return 16L * batchBytes;
    }
}
