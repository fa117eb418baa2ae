package dev.akkad.store.level;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.zip.CRC32C;
import org.iq80.leveldb.table.Block;
import org.iq80.leveldb.table.BlockHandle;
import org.iq80.leveldb.table.Footer;
import org.iq80.leveldb.table.Table;
import org.iq80.leveldb.util.Slice;
import org.iq80.leveldb.util.Slices;

/** A table of format 1, parsed by the Java driver's classes. Unlike them it verifies each block, and maps nothing. */
final class CheckedTable implements Closeable {
    private static final int TRAILER_BYTES = 5;

    private final File path;
    private final RandomAccessFile file;
    private final long size;
    private final Table table;

    CheckedTable(File path, long size, Comparator<Slice> order) throws IOException {
        this.path = path;
        this.file = new RandomAccessFile(path, "r");
        this.size = size;
        try {
            this.table = new Blocks(order);
        } catch (IOException | RuntimeException e) {
            throw failed(e);
        }
    }

    Iterator<Map.Entry<Slice, Slice>> entries() {
        return table.iterator();
    }

    private byte[] read(long offset, int length) throws IOException {
        if (offset < 0 || length < TRAILER_BYTES || offset > size - length) {
            throw corruption(offset);
        }
        byte[] bytes = new byte[length];
        file.seek(offset);
        file.readFully(bytes);
        return bytes;
    }

    /** Closes the table, and returns the reason why reading it failed, which the driver's iterators wrap. */
    IOException failed(Exception e) throws IOException {
        close();
        Throwable reason = e instanceof IOException ? e : e.getCause();
        return reason instanceof IOException known ? known : new DamagedException("damaged LevelDB table " + path, e);
    }

    private IOException corruption(long offset) {
        return new DamagedException("damaged LevelDB table " + path + ": bad block at byte " + offset);
    }

    @Override
    public void close() throws IOException {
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
