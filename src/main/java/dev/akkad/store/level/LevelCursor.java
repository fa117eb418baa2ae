package dev.akkad.store.level;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.TreeMap;
import org.iq80.leveldb.impl.InternalKey;
import org.iq80.leveldb.impl.InternalKeyComparator;
import org.iq80.leveldb.impl.InternalUserComparator;
import org.iq80.leveldb.impl.ValueType;
import org.iq80.leveldb.table.BytewiseComparator;
import org.iq80.leveldb.util.Slice;
import org.iq80.leveldb.util.Slices;
import org.jspecify.annotations.Nullable;

/**
 * Iterates forward over the files of a closed database: {@link #next}, then {@link #key} and {@link #value}. It merges
 * tables and logs as a driver would. A table is open only while the cursor is within its keys.
 */
public final class LevelCursor implements Closeable {
    /** @param bytes of the table; the file may be longer */
    record Table(Path path, long bytes, InternalKey smallest) {}

    /** A table, or all logs, with its next entry. */
    private record Source(
            InternalKey key,
            Slice value,
            Iterator<Map.Entry<Slice, Slice>> rest,
            @Nullable CheckedTable table) {}

    private static final InternalKeyComparator KEYS = new InternalKeyComparator(new BytewiseComparator());
    private static final Comparator<Slice> ENCODED_KEYS = new InternalUserComparator(KEYS);
    private static final byte[] NONE = {};

    private final Deque<Table> unopened = new ArrayDeque<>();
    private final PriorityQueue<Source> sources = new PriorityQueue<>(Comparator.comparing(Source::key, KEYS));
    private byte @Nullable [] key;
    private Slice value = Slices.EMPTY_SLICE;

    LevelCursor(List<Table> tables, List<Path> logs) throws IOException {
        SortedMap<Slice, Slice> logged = new TreeMap<>(ENCODED_KEYS);
        for (Path log : logs) {
            try (LogBatches batches = new LogBatches(log)) {
                for (var batch = batches.next(); batch != null; batch = batches.next()) {
                    batch.forEach(operation -> add(operation, logged));
                }
            }
        }
        advance(logged.entrySet().iterator(), null);
        tables.stream().sorted(Comparator.comparing(Table::smallest, KEYS)).forEach(unopened::add);
    }

    private static void add(LogBatches.Operation operation, Map<Slice, Slice> logged) {
        byte[] put = operation.value();
        ValueType type = put == null ? ValueType.DELETION : ValueType.VALUE;
        InternalKey key = new InternalKey(new Slice(operation.key()), operation.sequence(), type);
        logged.put(key.encode(), new Slice(put == null ? NONE : put));
    }

    /** A block that cannot be read is an {@link IOException}, never an early end. */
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
        return next == null || KEYS.compare(table.smallest(), next.key()) <= 0;
    }

    private void open(Table table) throws IOException {
        CheckedTable opened = new CheckedTable(table.path().toFile(), table.bytes(), ENCODED_KEYS);
        advance(opened.entries(), opened);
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

    public byte[] key() {
        return key == null ? NONE : key;
    }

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
