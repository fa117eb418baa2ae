package dev.akkad.store.level;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.iq80.leveldb.impl.InternalKey;
import org.iq80.leveldb.impl.InternalKeyComparator;
import org.iq80.leveldb.impl.InternalUserComparator;
import org.iq80.leveldb.impl.SequenceNumber;
import org.iq80.leveldb.impl.ValueType;
import org.iq80.leveldb.table.BytewiseComparator;
import org.iq80.leveldb.util.Slice;
import org.iq80.leveldb.util.Slices;
import org.iq80.leveldb.util.TableIterator;
import org.jspecify.annotations.Nullable;

/**
 * Iterates forward over the files of a closed database: {@link #next}, then {@link #key} and {@link #value}. It merges
 * tables and logs as a driver would. A table is open only while the cursor is within its keys.
 */
final class FilesCursor implements LevelCursor {
    /** A live table and its file. */
    record Table(Path path, Manifest.Table listed) {}

    /** A table, or all logs, with its next entry. */
    private record Source(
            InternalKey key,
            Slice value,
            Iterator<Map.Entry<Slice, Slice>> rest,
            @Nullable CheckedTable table) {}

    private static final InternalKeyComparator KEYS = new InternalKeyComparator(new BytewiseComparator());
    private static final Comparator<Slice> ENCODED_KEYS = new InternalUserComparator(KEYS);
    private static final byte[] NONE = {};

    private final List<Table> tables;
    private final NavigableMap<Slice, Slice> logged = new TreeMap<>(ENCODED_KEYS);
    private final Deque<Table> unopened = new ArrayDeque<>();
    private final PriorityQueue<Source> sources = new PriorityQueue<>(Comparator.comparing(Source::key, KEYS));
    private Slice start = Slices.EMPTY_SLICE;
    private byte @Nullable [] key;
    private Slice value = Slices.EMPTY_SLICE;

    FilesCursor(List<Table> tables, List<Path> logs, byte[] from) throws IOException {
        this.tables = tables;
        for (Path log : logs) {
            try (LogBatches batches = new LogBatches(log)) {
                for (var batch = batches.next(); batch != null; batch = batches.next()) {
                    batch.forEach(this::add);
                }
            }
        }
        seek(from);
    }

    private void add(LogBatches.Operation operation) {
        byte[] put = operation.value();
        ValueType type = put == null ? ValueType.DELETION : ValueType.VALUE;
        logged.put(encode(operation.key(), operation.sequence(), type), new Slice(put == null ? NONE : put));
    }

    private static Slice encode(byte[] key, long sequence, ValueType type) {
        return new InternalKey(new Slice(key), sequence, type).encode();
    }

    /** Repositions: {@link #next} moves to the first record at or after {@code from}. */
    @Override
    public void seek(byte[] from) throws IOException {
        close();
        key = null;
        start = encode(from, SequenceNumber.MAX_SEQUENCE_NUMBER, ValueType.VALUE);
        tables.stream()
                .filter(table -> Arrays.compareUnsigned(table.listed().largest(), from) >= 0)
                .sorted(Comparator.comparing(table -> table.listed().smallest(), Arrays::compareUnsigned))
                .forEach(unopened::add);
        advance(logged.tailMap(start).entrySet().iterator(), null);
    }

    /** A block that cannot be read is an {@link IOException}, never an early end. */
    @Override
    public boolean next() throws IOException {
        while (true) {
            while (!unopened.isEmpty() && isReached(unopened.element())) {
                open(unopened.remove());
            }
            Source source = sources.poll();
            if (source == null) {
                return false;
            }
            advance(source.rest(), source.table());
            byte[] former = key;
            key = source.key().getUserKey().getBytes();
            value = source.value();
            // The newest version of a key comes first.
            if (!Arrays.equals(key, former) && source.key().getValueType() == ValueType.VALUE) {
                return true;
            }
        }
    }

    private boolean isReached(Table table) {
        Source next = sources.peek();
        return next == null || KEYS.compare(table.listed().file().getSmallest(), next.key()) <= 0;
    }

    private void open(Table table) throws IOException {
        CheckedTable opened =
                new CheckedTable(table.path().toFile(), table.listed().bytes(), ENCODED_KEYS);
        TableIterator entries = opened.table().iterator();
        try {
            entries.seek(start);
        } catch (RuntimeException e) {
            throw opened.failed(e);
        }
        advance(entries, opened);
    }

    private void advance(Iterator<Map.Entry<Slice, Slice>> entries, @Nullable CheckedTable table) throws IOException {
        try {
            if (entries.hasNext()) {
                Map.Entry<Slice, Slice> entry = entries.next();
                sources.add(new Source(new InternalKey(entry.getKey()), entry.getValue(), entries, table));
            } else if (table != null) {
                table.close();
            }
        } catch (RuntimeException e) {
            if (table == null) {
                throw e;
            }
            throw table.failed(e);
        }
    }

    @Override
    public byte[] key() {
        return key == null ? NONE : key;
    }

    @Override
    public byte[] value() {
        return value.getBytes();
    }

    @Override
    public void close() throws IOException {
        unopened.clear();
        for (Source source = sources.poll(); source != null; source = sources.poll()) {
            if (source.table() != null) {
                source.table().close();
            }
        }
    }
}
