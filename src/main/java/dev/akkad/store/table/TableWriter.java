package dev.akkad.store.table;

import static dev.akkad.store.level.Tenancy.own;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.zip.CRC32C;

/** Appends records to a table that is not sealed. The table that it began with stays valid, whatever happens. */
final class TableWriter implements Closeable {
    private final Table table;
    private final TableSettings settings;
    private final ByteBuffer buffer;
    private final FileChannel channel;
    private final Slots slots;
    private final CRC32C crc = new CRC32C();
    private IndexEntries entries;
    private long position;
    private long syncedPosition;

    /** @param buffer direct, so that a value is copied once on its way to the kernel */
    TableWriter(Table table, TableSettings settings, ByteBuffer buffer) throws IOException {
        this.table = table;
        this.settings = settings;
        this.buffer = buffer.clear();
        this.slots = table.slots().fork();
        this.entries = Objects.requireNonNull(table.entries());
        this.position = table.bytes();
        this.syncedPosition = position;
        this.channel = FileChannel.open(own(path()), StandardOpenOption.WRITE);
        try {
            own(path()); // again, because the directory may have been replaced just before the file was opened
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    void append(Row row) throws IOException {
        entries = entries.plus(row, slots);
        crc.reset();
        byte[] header = TableFormat.blockHeader(row);
        putChecked(header, header.length);
        putChecked(row.value().unsafeArray(), row.value().length());
        put(TableFormat.trailer(crc));
    }

    Path path() {
        return table.file().path;
    }

    boolean isFull() {
        return slots.begin(slots.count()) >= settings.tableBytes() || entries.length >= settings.indexBytes();
    }

    /** Syncs what was appended, after sealing it if {@code seals}. Returns the longer table. */
    Table finish(boolean seals) throws IOException {
        if (seals) {
            crc.reset();
            put(TableFormat.trailer(crc));
            crc.reset();
            putChecked(entries.bytes, entries.length);
            put(TableFormat.trailer(crc));
            put(TableFormat.footer(slots.begin(slots.count()), entries.length));
            slots.trim();
        }
        flush();
        channel.truncate(position); // a crash or a failed write may have left more
        sync();
        return new Table(
                table.file(),
                slots,
                seals ? null : entries,
                (int) (position - slots.begin(slots.count())),
                table.removed(),
                table.removedBytes());
    }

    private void putChecked(byte[] bytes, int length) throws IOException {
        crc.update(bytes, 0, length);
        put(bytes, length);
    }

    private void put(byte[] bytes) throws IOException {
        put(bytes, bytes.length);
    }

    private void put(byte[] bytes, int length) throws IOException {
        for (int at = 0, part; at < length; at += part) {
            if (!buffer.hasRemaining()) {
                flush();
                if (position - syncedPosition >= settings.pieceBytes()) {
                    sync();
                }
            }
            part = Math.min(length - at, buffer.remaining());
            buffer.put(bytes, at, part);
        }
    }

    private void flush() throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            position += channel.write(buffer, position);
        }
        buffer.clear();
    }

    private void sync() throws IOException {
        if (settings.sync()) {
            channel.force(false);
        }
        syncedPosition = position;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
