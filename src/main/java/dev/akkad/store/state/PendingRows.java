package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.base.PrefixCoded;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.table.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Rows that wait to be written: one row, or consecutive tombstones of one main revision. Not thread-safe. */
sealed interface PendingRows {
    Revision first();

    /** The rows so far. Any thread may use the result. */
    Iterator<Row> rows();

    record One(Row row) implements PendingRows {
        @Override
        public Revision first() {
            return row.revision();
        }

        @Override
        public Iterator<Row> rows() {
            return List.of(row).iterator();
        }
    }

    /** One request may delete millions of keys, which as rows would take more heap than the whole index. */
    final class Tombstones implements PendingRows {
        /** Without the first key. */
        private static final int BYTES_MAX = 16 << 10;

        private final Revision first;
        private final int firstBytes;
        private final PrefixCoded.Writer keys = new PrefixCoded.Writer();
        private int count;

        Tombstones(Revision first, Bytes firstKey) {
            this.first = first;
            this.firstBytes = firstKey.length();
        }

        boolean takes(Revision next) {
            return next.main() == first.main() && next.sub() == first.sub() + count && !isFull();
        }

        private boolean isFull() {
            return keys.length() - firstBytes >= BYTES_MAX;
        }

        /** Returns by how many bytes it has grown. */
        int add(Bytes key) {
            int before = keys.length();
            keys.add(key, count++);
            if (isFull()) {
                keys.finish();
            }
            return keys.length() - before;
        }

        @Override
        public Revision first() {
            return first;
        }

        @Override
        public Iterator<Row> rows() {
            PrefixCoded.Reader reader = keys.reader();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return reader.remaining() > 0;
                }

                @Override
                public Row next() {
                    if (!reader.next()) {
                        throw new NoSuchElementException();
                    }
                    Revision revision = new Revision(first.main(), first.sub() + reader.number());
                    return new Row(revision, true, KeyValueCodec.encodeTombstone(reader.key()));
                }
            };
        }
    }

    /** The rows of all, each made only when it is asked for. */
    static Iterator<Row> rowsOf(List<PendingRows> all) {
        Deque<Iterator<Row>> left = new ArrayDeque<>(all.size());
        all.forEach(each -> left.add(each.rows()));
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !left.isEmpty();
            }

            @Override
            public Row next() {
                Row row = left.element().next();
                if (!left.element().hasNext()) {
                    left.remove();
                }
                return row;
            }
        };
    }
}
