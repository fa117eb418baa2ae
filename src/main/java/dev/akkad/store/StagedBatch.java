package dev.akkad.store;

import java.util.List;

/**
 * Records between two applied indexes, in the order in which they were staged.
 *
 * @param number sequence number, to detect a batch written out of order
 * @param bytes memory that the batch holds until it is durable
 * @param liveBytes change of the live bytes, without removals whose size only the disk knows
 */
record StagedBatch(long number, long index, long term, List<Staged> records, long bytes, long liveBytes) {
    /** What LevelDB adds to a record, roughly. */
    private static final long RECORD_BYTES = 12;

    long diskBytes() {
        return bytes - records.size() * (Staged.OVERHEAD_BYTES - RECORD_BYTES);
    }
}
