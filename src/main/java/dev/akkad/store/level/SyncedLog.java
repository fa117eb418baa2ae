package dev.akkad.store.level;

import static dev.akkad.store.level.LogScan.BLOCK_BYTES;
import static dev.akkad.store.level.LogScan.HEADER_BYTES;
import static dev.akkad.store.level.Tenancy.own;

import java.io.Closeable;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.zip.CRC32C;
import org.iq80.leveldb.impl.LogWriter;
import org.iq80.leveldb.util.Slice;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file in the format that {@link LogScan} reads: the Java driver's logs and manifests.
 * After one failure it refuses all writes, because what reached the disk is unknown.
 */
public final class SyncedLog implements LogWriter, Closeable {
    private final File file;
    private final long number;
    // Not a channel: an interrupt of the writing thread would close it.
    private final FileOutputStream out;
    private final ByteBuffer record =
            ByteBuffer.allocate(HEADER_BYTES + BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private long length;
    private boolean isClosed;
    private @Nullable IOException failure;

    public SyncedLog(File file, long number) throws IOException {
        this.file = file;
        this.number = number;
        this.out = new FileOutputStream(own(file.toPath()).toFile());
    }

    /** @throws UncheckedIOException never a checked exception, after which the driver would continue */
    @Override
    public synchronized void addRecord(Slice write, boolean force) {
        if (failure == null) {
            try {
                append(write);
                if (force) {
                    out.getFD().sync();
                }
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw new UncheckedIOException("cannot write " + file + ": " + failure.getMessage(), failure);
    }

    private void append(Slice write) throws IOException {
        int done = 0;
        boolean begins = true;
        do {
            record.clear();
            int room = (int) (BLOCK_BYTES - length % BLOCK_BYTES);
            if (room < HEADER_BYTES) {
                record.put(new byte[room]);
                room = BLOCK_BYTES;
            }
            int part = Math.min(write.length() - done, room - HEADER_BYTES);
            int type = type(begins, done + part == write.length());
            int from = write.getRawOffset() + done;
            record.putInt(checksum(type, write.getRawArray(), from, part))
                    .putShort((short) part)
                    .put((byte) type)
                    .put(write.getRawArray(), from, part);
            out.write(record.array(), 0, record.position());
            length += record.position();
            done += part;
            begins = false;
        } while (done < write.length());
    }

    private static int type(boolean begins, boolean ends) {
        if (begins) {
            return ends ? LogScan.FULL : LogScan.FIRST;
        }
        return ends ? LogScan.LAST : LogScan.MIDDLE;
    }

    /** The masked checksum of one record. */
    public static int checksum(int type, byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(type);
        crc.update(bytes, from, length);
        return LogScan.masked(crc);
    }

    @Override
    public synchronized void close() throws IOException {
        try (out) {
            if (!isClosed && failure == null) {
                out.getFD().sync();
            }
        } finally {
            isClosed = true;
        }
    }

    @Override
    public synchronized boolean isClosed() {
        return isClosed;
    }

    @Override
    public void delete() throws IOException {
        close();
        Files.delete(own(file.toPath()));
    }

    @Override
    public File getFile() {
        return file;
    }

    @Override
    public long getFileNumber() {
        return number;
    }
}
