package dev.akkad.store.level;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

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
    private final byte[] block = new byte[BLOCK_BYTES];

    private long blockOffset;
    private int position;
    private int limit;
    private long wholeBytes;
    private boolean isInsideWrite;

    public LogScan(Path file) throws IOException {
        this.in = new FileInputStream(file.toFile());
    }

    /** Offset at which the last complete write ends. */
    public long wholeBytes() {
        return wholeBytes;
    }

    /** @return whether another complete write was read; if not, {@code out} may have received part of one */
    public boolean next(OutputStream out) throws IOException {
        for (ByteBuffer fragment = fragment(); fragment != null; fragment = fragment()) {
            out.write(block, fragment.position(), fragment.remaining());
            if (!isInsideWrite) {
                return true;
            }
        }
        return false;
    }

    /** The bytes of the next record, valid until the next call; null if there is none that continues the log. */
    @Nullable
    ByteBuffer fragment() throws IOException {
        while (isAtPadding()) {
            if (!nextBlock()) {
                return null;
            }
        }
        int type = type();
        if (type == 0 || isInsideWrite == isBeginning(type)) {
            return null;
        }
        ByteBuffer fragment = bytes();
        position = fragment.limit();
        isInsideWrite = type == FIRST || type == MIDDLE;
        if (!isInsideWrite) {
            wholeBytes = blockOffset + position;
        }
        return fragment;
    }

    boolean isInsideWrite() {
        return isInsideWrite;
    }

    /**
     * Reads to the end of the file, after the last complete write.
     *
     * @param isLater tells the beginning of a later write from a value in the torn one that looks like a record
     */
    Rest rest(Predicate<ByteBuffer> isLater) throws IOException {
        boolean isZero = true;
        do {
            for (; position < limit; position++) {
                isZero &= block[position] == 0;
                int type = type();
                if (type != 0) {
                    // A real FIRST fills its block, and may be too short to be judged by its bytes.
                    boolean isFirst = type == FIRST && bytes().limit() == BLOCK_BYTES;
                    if (isFirst || type == FULL && isLater.test(bytes())) {
                        return Rest.DAMAGED;
                    }
                    isZero = false;
                    position += HEADER_BYTES + length() - 1;
                }
            }
        } while (nextBlock());
        return isZero && !isInsideWrite ? Rest.CLEAN : Rest.TORN;
    }

    private ByteBuffer bytes() {
        return ByteBuffer.wrap(block, position + HEADER_BYTES, length()).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether the block is exhausted: a header does not fit into its last six bytes. */
    private boolean isAtPadding() {
        return position == limit || BLOCK_BYTES - position < HEADER_BYTES;
    }

    private boolean nextBlock() throws IOException {
        blockOffset += limit;
        limit = in.readNBytes(block, 0, BLOCK_BYTES);
        position = 0;
        return limit > 0;
    }

    private static boolean isBeginning(int type) {
        return type == FULL || type == FIRST;
    }

    private int length() {
        return block[position + 4] & 0xff | (block[position + 5] & 0xff) << 8;
    }

    /** Type of the valid record at the current position; 0 = there is none. */
    private int type() {
        int left = limit - position - HEADER_BYTES;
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
