package dev.akkad.store.level;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * Keeps the native driver's log in small pages of the page cache.
 *
 * <p>The driver extends its log by up to 1 MiB, and writes through a mapping. Linux answers the page faults with
 * read-ahead into large folios, and a sync writes each touched folio whole: 3.4 bytes for a byte in writes of 10 KB.
 * Reading the new part first, and backwards so that it triggers no read-ahead, leaves single pages: 1.4 bytes.
 */
final class LogPages implements Closeable {
    /** Longer writes fill their folios, and large folios cost them less processor time. */
    private static final int SMALL_WRITE_BYTES = 128 * 1024;

    private static final int EXTENSION_BYTES_MAX = 1024 * 1024;
    private static final int PIECE_BYTES = 64 * 1024;

    /**
     * How much is written between two looks at the log's length. After each look, Linux 6.13 and later gives the next
     * write an exact time stamp, which its sync may have to write too.
     */
    private static final int LOOK_BYTES = 8 * 1024;

    // Not a channel: an interrupt of the writing thread would close it.
    private final RandomAccessFile log;
    private final byte[] piece = new byte[PIECE_BYTES];
    private long length;
    private long writes;
    private long unseenBytes;

    LogPages(Path log) throws IOException {
        this.log = new RandomAccessFile(log.toFile(), "r");
    }

    void afterWrite(long bytes) throws IOException {
        writes++;
        unseenBytes += bytes;
        if (unseenBytes < LOOK_BYTES) {
            return;
        }
        unseenBytes = 0;
        long extended = log.length();
        if (extended == length) {
            return;
        }
        if (extended - length <= Math.min(EXTENSION_BYTES_MAX, writes * SMALL_WRITE_BYTES)) {
            for (long at = extended - piece.length; at >= length; at -= piece.length) {
                log.seek(at);
                log.readFully(piece);
            }
        }
        length = extended;
        writes = 0;
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
