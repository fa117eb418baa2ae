package dev.akkad.store.table;

import static dev.akkad.base.BigEndian.intAt;
import static dev.akkad.base.BigEndian.longAt;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import dev.akkad.store.level.LogScan;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * LevelDB's table format, with one record to a block and no compression.
 *
 * <ul>
 *   <li>block: entries, then {one restart point 8, not compressed 1, masked CRC32C 4}
 *   <li>entry: {shared 0, key length, value length, key, tag 8, value}
 *   <li>a record's key: {1, main 8, sub 8}, and {@code t} for a tombstone
 *   <li>its key in the index: {1, main 8, sub 8, {@code p} or {@code t}, checksum 4, key-value without value}. Such a
 *       key only has to sort between two blocks, so it can carry the {@link RevisionHead}.
 *   <li>a sealed table: the records' blocks, an empty meta index, the index, the footer
 * </ul>
 *
 * <p>Varints that vary are padded to five bytes, so that every field has a fixed offset.
 */
final class TableFormat {
    /** What a record's block holds beside its key and value. */
    static final int BLOCK_OVERHEAD_BYTES = 28;

    static final int TRAILER_BYTES = 13;
    static final int FOOTER_BYTES = 48;

    private static final int VARINT_BYTES = 5;
    private static final int HANDLE_BYTES = 2 * VARINT_BYTES;
    private static final int KEY_AT = 2 + VARINT_BYTES;
    private static final int KEY_BYTES = 17;
    private static final int MAIN_AT = KEY_AT + 1;
    private static final int SUB_AT = MAIN_AT + Long.BYTES;
    private static final int KIND_AT = KEY_AT + KEY_BYTES;
    private static final int HEAD_AT = KIND_AT + 1 + Integer.BYTES;
    /** A handle's length leaves out the compression type and the checksum. */
    private static final int UNCOUNTED_BYTES = 5;
    /** Type "value", sequence number 0. */
    private static final long TAG = Long.reverseBytes(1);

    private static final long MAGIC = Long.reverseBytes(0xdb4775248b80fb57L);

    private TableFormat() {}

    /** What precedes the value in a record's block. */
    static byte[] blockHeader(Row row) {
        int keyBytes = KEY_BYTES + (row.tombstone() ? 1 : 0) + Long.BYTES;
        ByteBuffer out = ByteBuffer.allocate(KEY_AT + keyBytes).put((byte) 0).put((byte) keyBytes);
        putKey(putVarint(out, row.value().length()), row.revision());
        return (row.tombstone() ? out.put((byte) 't') : out).putLong(TAG).array();
    }

    /** Ends a block. @param crc has been given the block's entries */
    static byte[] trailer(CRC32C crc) {
        ByteBuffer out = ByteBuffer.allocate(TRAILER_BYTES).putInt(0).putInt(Integer.reverseBytes(1));
        crc.update(out.array(), 0, TRAILER_BYTES - Integer.BYTES);
        return out.put((byte) 0)
                .putInt(Integer.reverseBytes(LogScan.masked(crc)))
                .array();
    }

    /** Whether the block from {@code begin} to {@code end} matches its checksum. */
    static boolean isIntact(byte[] bytes, int begin, int end) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, begin, end - begin - Integer.BYTES);
        return Integer.reverseBytes(intAt(bytes, end - Integer.BYTES)) == LogScan.masked(crc);
    }

    /**
     * The record whose block starts at {@code begin} and ends by {@code limit}; null if it is damaged.
     *
     * @param shares whether the value may be a slice of {@code bytes}
     */
    static @Nullable Row row(byte[] bytes, int begin, int limit, boolean shares) {
        if (limit - begin < BLOCK_OVERHEAD_BYTES + KEY_BYTES) {
            return null;
        }
        boolean tombstone = bytes[begin + 1] > KEY_BYTES + Long.BYTES;
        int valueAt = begin + KIND_AT + (tombstone ? 1 : 0) + Long.BYTES;
        int length = varint(bytes, begin + 2);
        if (length < 0 || length > limit - valueAt - TRAILER_BYTES) {
            return null;
        }
        int end = valueAt + length;
        if (!isIntact(bytes, begin, end + TRAILER_BYTES)) {
            return null;
        }
        Bytes value = shares ? Bytes.wrap(bytes).slice(valueAt, end) : copy(bytes, valueAt, end);
        return new Row(revision(bytes, begin), tombstone, value);
    }

    /** The record of one whole block, whatever its checksum says. */
    static Row unverifiedRow(byte[] blocks, int begin, int end) {
        boolean tombstone = blocks[begin + 1] > KEY_BYTES + Long.BYTES;
        return new Row(
                revision(blocks, begin),
                tombstone,
                copy(blocks, begin + KIND_AT + (tombstone ? 1 : 0) + Long.BYTES, end - TRAILER_BYTES));
    }

    /** Where the next intact block begins after the damaged one at {@code begin}, or the end of the blocks. */
    static int nextIntact(byte[] blocks, int begin) {
        int at = begin + 1;
        while (at < blocks.length && (blocks[at] != 0 || row(blocks, at, blocks.length, true) == null)) {
            at++;
        }
        return at;
    }

    /** Whether damaged bytes are certainly one block: by the length in its header, or by its checksum without that. */
    static boolean isOneBlock(byte[] blocks, int begin, int end) {
        int valueBytes = end - begin - BLOCK_OVERHEAD_BYTES - KEY_BYTES;
        if (valueBytes < 0) {
            return false;
        }
        for (int tombstone = 0; tombstone <= 1; tombstone++) {
            byte[] repaired = Arrays.copyOfRange(blocks, begin, end);
            putVarint(ByteBuffer.wrap(repaired).position(2), valueBytes - tombstone);
            if (varint(blocks, begin + 2) == valueBytes - tombstone || isIntact(repaired, 0, repaired.length)) {
                return true;
            }
        }
        return false;
    }

    /**
     * How many blocks the damaged bytes from {@code begin} to {@code end} were; 0 if nobody can tell.
     *
     * @param left the blocks from {@code begin} to the end of the table; not positive = unknown
     */
    static int countDamaged(byte[] blocks, int begin, int end, int left) {
        if (isOneBlock(blocks, begin, end)) {
            return 1;
        }
        int count = left;
        for (int at = end, next; at < blocks.length; at = next, count--) {
            Row row = row(blocks, at, blocks.length, true);
            next = row == null ? nextIntact(blocks, at) : at + blockBytes(row);
            if (row == null && !isOneBlock(blocks, at, next)) {
                return 0;
            }
        }
        return count > 0 && count <= (end - begin) / (BLOCK_OVERHEAD_BYTES + KEY_BYTES) ? count : 0;
    }

    static int blockBytes(Row row) {
        return BLOCK_OVERHEAD_BYTES
                + KEY_BYTES
                + (row.tombstone() ? 1 : 0)
                + row.value().length();
    }

    /** The index entry of a record whose block starts at {@code begin}. */
    static byte[] entry(RevisionHead head, int begin, int blockBytes) {
        int keyBytes = HEAD_AT - KEY_AT + head.withoutValue().length() + Long.BYTES;
        ByteBuffer out = ByteBuffer.allocate(KEY_AT + keyBytes + HANDLE_BYTES).put((byte) 0);
        putKey(putVarint(out, keyBytes).put((byte) HANDLE_BYTES), head.revision());
        out.put((byte) (head.tombstone() ? 't' : 'p')).putInt(head.checksum());
        out.put(head.withoutValue().unsafeArray()).putLong(TAG);
        return putHandle(out, begin, blockBytes).array();
    }

    /** Where the index entry after the one at {@code at} begins. */
    static int nextEntry(byte[] index, int at) {
        return at + KEY_AT + varint(index, at + 1) + HANDLE_BYTES;
    }

    /** The length of the block that belongs to the index entry which ends at {@code next}. */
    static int blockBytes(byte[] index, int next) {
        return varint(index, next - VARINT_BYTES) + UNCOUNTED_BYTES;
    }

    static RevisionHead head(byte[] index, int at, int next) {
        Bytes withoutValue = copy(index, at + HEAD_AT, next - HANDLE_BYTES - Long.BYTES);
        return new RevisionHead(
                revision(index, at),
                index[at + KIND_AT] == 't',
                withoutValue,
                intAt(index, at + KIND_AT + 1),
                blockBytes(index, next) - BLOCK_OVERHEAD_BYTES);
    }

    /** Adds the slot of the index entry at {@code at}, and returns where the next entry begins. */
    static int addSlot(byte[] index, int at, Slots slots) {
        int next = nextEntry(index, at);
        slots.add(
                longAt(index, at + MAIN_AT),
                longAt(index, at + SUB_AT),
                index[at + KIND_AT] == 't',
                intAt(index, at + KIND_AT + 1),
                blockBytes(index, next));
        return next;
    }

    /** The revision of the block or index entry at {@code at}. */
    static Revision revision(byte[] bytes, int at) {
        return new Revision(longAt(bytes, at + MAIN_AT), longAt(bytes, at + SUB_AT));
    }

    /** @param recordBytes of the records' blocks @param entryBytes of the index entries */
    static byte[] footer(int recordBytes, int entryBytes) {
        ByteBuffer out = putHandle(ByteBuffer.allocate(FOOTER_BYTES), recordBytes, TRAILER_BYTES);
        putHandle(out, recordBytes + TRAILER_BYTES, entryBytes + TRAILER_BYTES);
        return out.putLong(FOOTER_BYTES - Long.BYTES, MAGIC).array();
    }

    private static ByteBuffer putHandle(ByteBuffer out, int begin, int blockBytes) {
        return putVarint(putVarint(out, begin), blockBytes - UNCOUNTED_BYTES);
    }

    private static void putKey(ByteBuffer out, Revision revision) {
        out.put((byte) 1).putLong(revision.main()).putLong(revision.sub());
    }

    private static ByteBuffer putVarint(ByteBuffer out, int value) {
        for (int shift = 0; shift < 28; shift += 7) {
            out.put((byte) (value >>> shift | 0x80));
        }
        return out.put((byte) (value >>> 28));
    }

    private static int varint(byte[] bytes, int at) {
        int value = 0;
        for (int i = 0; i < VARINT_BYTES; i++) {
            value |= (bytes[at + i] & 0x7f) << 7 * i;
        }
        return value;
    }

    private static Bytes copy(byte[] bytes, int begin, int end) {
        return Bytes.wrap(Arrays.copyOfRange(bytes, begin, end));
    }
}
