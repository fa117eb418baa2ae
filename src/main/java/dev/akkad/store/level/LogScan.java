package dev.akkad.store.level;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Reads a file in LevelDB's log format block by block: a write-ahead log, or a manifest. leveldbjni cannot replace this
 * check: LevelDB silently skips what it cannot read.
 *
 * <p>The file is cut into blocks of 32 KiB; a block holds records {checksum 4, length 2, type 1, bytes}, and a write
 * that does not fit is a FIRST, some MIDDLE and a LAST record. Writes are synced one after the other, so a power cut
 * can tear only the last one.
 */
public final class LogScan implements Closeable {
    /** What follows the last complete write. */
    enum Rest {
        /** Nothing, or zeros: space that the driver had reserved. */
        CLEAN,
        /** Parts of one more write. */
        TORN,
        /** Unreadable bytes followed by another write: they had been synced, so this is corruption. */
        DAMAGED
    }

    static final int BLOCK_BYTES = 32 * 1024;
    static final int HEADER_BYTES = 7;
    static final int FULL = 1;
    static final int FIRST = 2;
    static final int MIDDLE = 3;
    static final int LAST = 4;

    private final InputStream in;
    private final CRC32C crc = new CRC32C();
    /** The block being read; of the first one, only what follows the place where the scan began. */
    private byte[] block = new byte[0];

    private long blockOffset;
    private int position;
    private long wholeBytes;
    private boolean isInsideWrite;

    /** @param offset 0, or the {@link #wholeBytes} of an earlier scan */
    public LogScan(Path file, long offset) throws IOException {
        FileInputStream opened = new FileInputStream(file.toFile());
        this.in = opened;
        this.blockOffset = opened.skip(offset);
        this.wholeBytes = offset;
    }

    /** Offset at which the last complete write ends. */
    public long wholeBytes() {
        return wholeBytes;
    }

    /** @return whether another complete write was read; if not, {@code out} may have received part of one */
    public boolean next(OutputStream out) throws IOException {
        while (block.length - position >= HEADER_BYTES || isAtPadding() && nextBlock()) {
            if (isAtPadding()) {
                continue;
            }
            int type = type();
            if (type == 0 || isInsideWrite == isBeginning(type)) {
                return false;
            }
            out.write(block, position + HEADER_BYTES, length());
            position += HEADER_BYTES + length();
            isInsideWrite = type == FIRST || type == MIDDLE;
            if (!isInsideWrite) {
                wholeBytes = blockOffset + position;
                return true;
            }
        }
        return false;
    }

    /** Reads to the end of the file, after {@link #next} has returned false. */
    Rest rest() throws IOException {
        boolean isZero = true;
        do {
            for (; position < block.length; position++) {
                isZero &= block[position] == 0;
                int type = type();
                if (isBeginning(type)) {
                    return Rest.DAMAGED;
                }
                if (type != 0) { // a value in it may look like a record
                    isZero = false;
                    position += HEADER_BYTES + length() - 1;
                }
            }
        } while (nextBlock());
        return isZero && !isInsideWrite ? Rest.CLEAN : Rest.TORN;
    }

    /** Whether the block is exhausted: a header does not fit into its last six bytes. */
    private boolean isAtPadding() {
        return position == block.length || BLOCK_BYTES - (blockOffset + position) % BLOCK_BYTES < HEADER_BYTES;
    }

    private boolean nextBlock() throws IOException {
        blockOffset += block.length;
        block = in.readNBytes((int) (BLOCK_BYTES - blockOffset % BLOCK_BYTES));
        position = 0;
        return block.length > 0;
    }

    private static boolean isBeginning(int type) {
        return type == FULL || type == FIRST;
    }

    private int length() {
        return block[position + 4] & 0xff | (block[position + 5] & 0xff) << 8;
    }

    /** Type of the valid record at the current position; 0 = there is none. */
    private int type() {
        int left = block.length - position - HEADER_BYTES;
        int type = left < 0 ? 0 : block[position + 6];
        if (type < FULL || type > LAST || length() > left) {
            return 0;
        }
        crc.reset();
        crc.update(block, position + 6, length() + 1);
        return masked(crc)
                        == ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).getInt(position)
                ? type
                : 0;
    }

    /** A checksum as LevelDB stores it. */
    public static int masked(CRC32C crc) {
        int sum = (int) crc.getValue();
        return ((sum >>> 15) | (sum << 17)) + 0xa282ead8;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
