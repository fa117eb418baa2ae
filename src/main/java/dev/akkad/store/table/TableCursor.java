package dev.akkad.store.table;

import dev.akkad.machine.mvcc.Revision;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The live records of a range of revisions at one commit, in ascending order, for one reader. Until it is closed, the
 * tables that it reads keep their disk space.
 *
 * @param <T> a whole record, its head or its length
 */
public final class TableCursor<T> implements AutoCloseable {
    /** Reads live records from slot {@code from}, which is live, and before {@code to}. Returns the next slot. */
    @FunctionalInterface
    interface Read<T> {
        int some(Table table, int from, int to, Buffer buffer, Collection<T> into) throws IOException;
    }

    /** Reused from read to read, unless a record is larger than they are. */
    static final class Buffer {
        private byte[] bytes = new byte[0];
        private byte[] index = new byte[0];
        private @Nullable IndexPosition position;

        /** At this slot of the table's index, or before it. */
        IndexPosition inIndex(Table table, int slot) throws IOException {
            if (position == null || position.file != table.file() || position.slot > slot) {
                position = new IndexPosition(table.file(), table.index(this));
            }
            return position;
        }

        /** Indexes are about equally long, and a new array of megabytes costs more than reading into it. */
        byte[] forIndex(int length) {
            position = null;
            if (index.length < length) {
                index = new byte[Math.max(length, length + length / 16)];
            }
            return index;
        }

        byte[] ofAtLeast(int length) {
            if (length > Table.READ_BYTES) {
                return new byte[length];
            }
            if (bytes.length < length) {
                bytes = new byte[Math.min(Table.READ_BYTES, 2 * length)];
            }
            return bytes;
        }
    }

    /** The entries of an index vary in length, so a scan keeps its place. */
    static final class IndexPosition {
        private final TableFile file;
        final byte[] entries;
        int slot;
        int offset;

        private IndexPosition(TableFile file, byte[] entries) {
            this.file = file;
            this.entries = entries;
        }
    }

    private final Revision from;
    private final Revision to;
    private final Read<T> read;
    private final Buffer buffer = new Buffer();
    private final Deque<T> ready = new ArrayDeque<>();
    private List<Table> tables;
    private int at;
    private int slot;

    /** @param tables retained for this cursor @param to excluded */
    TableCursor(List<Table> tables, Revision from, Revision to, Read<T> read) {
        this.tables = tables;
        this.from = from;
        this.to = to;
        this.read = read;
        rewind();
    }

    /** The next record; null after the last. */
    public @Nullable T next() throws IOException {
        while (ready.isEmpty() && at < tables.size()) {
            Table table = tables.get(at);
            int end = table.slots().ceiling(to);
            slot = table.removed().nextClearBit(slot);
            if (slot < end) {
                slot = read.some(table, slot, end, buffer, ready);
            } else {
                at++;
                slot = 0;
            }
        }
        return ready.poll();
    }

    /** A cursor on the lengths of the same records. It needs no closing. */
    public TableCursor<RowLength> lengths() {
        return new TableCursor<>(
                tables, from, to, (table, first, end, unused, into) -> table.lengths(first, end, into));
    }

    /** What its buffers have grown to. */
    public long bufferBytes() {
        return (long) buffer.bytes.length + buffer.index.length;
    }

    public void rewind() {
        ready.clear();
        at = 0;
        slot = tables.isEmpty() ? 0 : tables.get(0).slots().ceiling(from);
    }

    @Override
    public void close() {
        tables.forEach(table -> table.file().release());
        tables = List.of();
    }
}
