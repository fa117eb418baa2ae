package dev.akkad.store.journal;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.Checksums;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of the journal's records and of its mark record in LevelDB.
 *
 * <ul>
 *   <li>record: key {1, sequence 8, checksum of the record before 4, raft index 8, checksum 4} → payload, which thus
 *       reaches the driver without a copy
 *   <li>record of format 1, only read: key {1, sequence 8} → {checksum before 4, raft index 8, payload, checksum 4}
 *   <li>mark: key {0} → {format 1, first sequence 8, checksum before it 4, last sequence 8, last checksum 4, CRC32C
 *       over these 4}
 * </ul>
 *
 * <p>Numbers are big-endian, so that key order is sequence order.
 */
public final class JournalFormat {
    /**
     * The mark record: the range of live records.
     *
     * @param before checksum of the record before the first
     */
    public record Mark(long first, int before, long last, int checksum) {
        static final Mark EMPTY = new Mark(1, 0, 0, 0);
    }

    private static final byte FORMAT = 1;
    private static final int MARK_BYTES = 29;
    private static final byte RECORD = 1;
    private static final int KEY_BYTES = 25;
    private static final int FORMAT_1_KEY_BYTES = 9;
    private static final int FORMAT_1_PAYLOAD_AT = 12;

    private JournalFormat() {}

    static byte[] markKey() {
        return new byte[] {0};
    }

    static byte[] key(ChainedRecord chained) {
        return ByteBuffer.allocate(KEY_BYTES)
                .put(RECORD)
                .putLong(chained.sequence())
                .putInt(chained.before())
                .putLong(chained.record().raftIndex())
                .putInt(chained.checksum())
                .array();
    }

    /** The sequence in a record's key; 0 for any other key. */
    static long sequence(byte[] key) {
        boolean isRecord = (key.length == KEY_BYTES || key.length == FORMAT_1_KEY_BYTES) && key[0] == RECORD;
        return isRecord ? ByteBuffer.wrap(key).getLong(1) : 0;
    }

    /** The record, or null if it is corrupt. */
    static @Nullable ChainedRecord decode(byte[] key, byte[] value) {
        if (key.length != KEY_BYTES) {
            return decodeFormat1(sequence(key), value);
        }
        ByteBuffer head = ByteBuffer.wrap(key);
        return verified(sequence(key), head.getInt(9), head.getLong(13), value, head.getInt(21));
    }

    static @Nullable ChainedRecord decodeFormat1(long sequence, byte[] value) {
        if (value.length < FORMAT_1_PAYLOAD_AT + Integer.BYTES) {
            return null;
        }
        ByteBuffer head = ByteBuffer.wrap(value);
        byte[] payload = Arrays.copyOfRange(value, FORMAT_1_PAYLOAD_AT, value.length - Integer.BYTES);
        return verified(sequence, head.getInt(0), head.getLong(4), payload, head.getInt(value.length - Integer.BYTES));
    }

    private static @Nullable ChainedRecord verified(
            long sequence, int before, long raftIndex, byte[] payload, int checksum) {
        ChainedRecord chained =
                ChainedRecord.of(new JournalLog.Record(sequence, raftIndex, Bytes.wrap(payload)), before);
        return chained.checksum() == checksum ? chained : null;
    }

    static byte[] encode(Mark mark) {
        return Checksums.sealed(ByteBuffer.allocate(MARK_BYTES)
                .put(FORMAT)
                .putLong(mark.first())
                .putInt(mark.before())
                .putLong(mark.last())
                .putInt(mark.checksum())
                .array());
    }

    static @Nullable Mark decodeMark(byte[] value) {
        if (!Checksums.isIntact(value, MARK_BYTES) || value[0] != FORMAT) {
            return null;
        }
        ByteBuffer buffer = ByteBuffer.wrap(value);
        return new Mark(buffer.getLong(1), buffer.getInt(9), buffer.getLong(13), buffer.getInt(21));
    }
}
