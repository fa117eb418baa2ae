package dev.akkad.store.journal;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A record with its link in the chain.
 *
 * @param before checksum of the record before
 * @param checksum CRC32C over sequence 8, checksum before 4, raft index 8, payload
 */
public record ChainedRecord(JournalLog.Record record, int before, int checksum) {
    private static final int HEAD_BYTES = 20;
    private static final long OVERHEAD_BYTES = 400;

    public static ChainedRecord of(JournalLog.Record record, int before) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(HEAD_BYTES)
                .putLong(record.sequence())
                .putInt(before)
                .putLong(record.raftIndex())
                .array());
        crc.update(record.payload().unsafeArray());
        return new ChainedRecord(record, before, (int) crc.getValue());
    }

    public long sequence() {
        return record.sequence();
    }

    /** What the record takes in a memtable, with the mark record that may accompany it; on disk it takes less. */
    public long bytes() {
        return record.payload().length() + OVERHEAD_BYTES;
    }
}
