package dev.akkad.store.level;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Comparator;
import java.util.zip.CRC32C;
import org.iq80.leveldb.table.Block;
import org.iq80.leveldb.table.BlockHandle;
import org.iq80.leveldb.table.Footer;
import org.iq80.leveldb.table.Table;
import org.iq80.leveldb.util.Slice;
import org.iq80.leveldb.util.Slices;

/**
 * A table for the Java driver that verifies each block it reads. Nothing is mapped, so the space of a deleted table is
 * free once it is closed.
 */
public final class CheckedTable implements Closeable {
    private static final int TRAILER_BYTES = 5;

    private final File path;
    // Not a channel: an interrupt of one reader would close it for all.
    private final RandomAccessFile file;
    private final long size;
    private final Table table;
    private boolean isClosed;

    public CheckedTable(File path, Comparator<Slice> order) throws IOException {
        this(path, path.length(), order);
    }

    CheckedTable(File path, long size, Comparator<Slice> order) throws IOException {
        this.path = path;
        this.file = new RandomAccessFile(path, "r");
        try {
            this.size = size;
            this.table = new Blocks(order);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    public Table table() {
        return table;
    }

    private synchronized byte[] read(long offset, int length) throws IOException {
        if (offset < 0 || length < TRAILER_BYTES || offset > size - length) {
            throw corruption(offset);
        }
        byte[] bytes = new byte[length];
        // An iterator may still be reading after the cache has evicted and closed its table.
        try (RandomAccessFile again = isClosed ? new RandomAccessFile(path, "r") : null) {
            RandomAccessFile open = again == null ? file : again;
            open.seek(offset);
            open.readFully(bytes);
        }
        return bytes;
    }

    /** Closes the table, and returns the reason why reading it failed, which the driver's iterators wrap. */
    IOException failed(RuntimeException e) throws IOException {
        close();
        return e.getCause() instanceof IOException cause
                ? cause
                : new LevelDamagedException("damaged LevelDB table " + path, e);
    }

    private IOException corruption(long offset) {
        return new LevelDamagedException("Corruption: bad block at byte " + offset + " of " + path);
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        file.close();
    }

    private final class Blocks extends Table {
        Blocks(Comparator<Slice> order) throws IOException {
            super(path.getPath(), file.getChannel(), order, true);
        }

        @Override
        protected Footer init() throws IOException {
            return Footer.readFooter(Slices.wrappedBuffer(read(size - Footer.ENCODED_LENGTH, Footer.ENCODED_LENGTH)));
        }

        @Override
        protected Block readBlock(BlockHandle place) throws IOException {
            int length = place.getDataSize();
            Slice block = Slices.wrappedBuffer(read(place.getOffset(), length + TRAILER_BYTES));
            CRC32C crc = new CRC32C();
            crc.update(block.getRawArray(), 0, length + 1);
            boolean isCompressed = block.getByte(length) != 0; // akkad never compresses blocks
            if (LogScan.masked(crc) != block.getInt(length + 1) || isCompressed) {
                throw corruption(place.getOffset());
            }
            return new Block(block.slice(0, length), comparator);
        }
    }
}
