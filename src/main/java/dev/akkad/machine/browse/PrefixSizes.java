package dev.akkad.machine.browse;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Finds the prefixes with the most bytes in keys and values, live or in their history. It walks the index, and reads no
 * value. Keys come in order, so it holds only the folders of one key and the largest rows.
 */
public final class PrefixSizes {
    /** A longer name gets no row, and counts with the folder above it. */
    private static final int NAME_BYTES_MAX = 1024;

    /**
     * @param depth how many levels below the prefix make a row
     * @param isNested whether each level has a row that includes the levels below, and each key is a level of its own.
     *     Otherwise a key counts only for its deepest folder
     * @param isHistoryOnly whether to leave out the live keys, which is much quicker
     */
    public record Query(Bytes prefix, Bytes separator, int depth, boolean isNested, boolean isHistoryOnly, int limit) {
        /** The folders of all keys, two levels deep. */
        public static Query largest(int limit) {
            return new Query(Bytes.EMPTY, Bytes.utf8("/"), 2, false, false, limit);
        }
    }

    public record Row(Bytes name, long keys, long liveBytes, long historyBytes) {}

    /** A folder comes before what it holds, even if they are equally large. */
    private static final Comparator<Row> LARGEST_FIRST = Comparator.<Row>comparingLong(
                    row -> -row.liveBytes - row.historyBytes)
            .thenComparing(Row::name);

    private static final class Level {
        final Bytes name;
        final boolean isFolder;
        long keys;
        long liveBytes;
        long historyBytes;

        Level(Bytes name, boolean isFolder) {
            this.name = name;
            this.isFolder = isFolder;
        }

        boolean holds(Bytes key) {
            return isFolder ? key.startsWith(name) : key.equals(name);
        }
    }

    private final Query query;
    private final NavigableSet<Row> largest = new TreeSet<>(LARGEST_FIRST);

    /** The levels of the last key, beginning with the prefix itself. */
    private final Deque<Level> open = new ArrayDeque<>();

    private PrefixSizes(Query query) {
        this.query = query;
        open.add(new Level(query.prefix, true));
    }

    /** Lists them largest first. Compacted revisions do not count, even before they are removed. */
    static List<Row> of(Keyspace keyspace, Query query) {
        PrefixSizes sizes = new PrefixSizes(query);
        keyspace.visitSizes(
                KeyRange.prefixed(query.prefix), keyspace.compactRevision(), query.isHistoryOnly, sizes::add);
        while (!sizes.open.isEmpty()) {
            sizes.close();
        }
        return List.copyOf(sizes.largest);
    }

    private void add(KeyVersion put, int recordBytes, boolean isLive) {
        if (isLive && query.isHistoryOnly) {
            return;
        }
        enter(put.key());
        long bytes = KeyValueCodec.keyAndValueBytes(put, recordBytes);
        for (Level level : query.isNested ? open : List.of(open.getLast())) {
            level.keys += isLive ? 1 : 0;
            level.liveBytes += isLive ? bytes : 0;
            level.historyBytes += isLive ? 0 : bytes;
        }
    }

    private void enter(Bytes key) {
        while (!open.getLast().holds(key)) {
            close();
        }
        while (open.size() <= query.depth && open.getLast().name.length() < key.length()) {
            int folderEnd = folderEnd(key, open.getLast().name.length());
            int end = folderEnd < 0 ? key.length() : folderEnd;
            if (end > NAME_BYTES_MAX || (folderEnd < 0 && !query.isNested && open.size() > 1)) {
                return;
            }
            open.add(new Level(key.copyOfRange(0, end), folderEnd >= 0));
        }
    }

    /** Returns -1 if no folder begins at {@code start}. A separator right there belongs to the folder's name. */
    private int folderEnd(Bytes key, int start) {
        byte[] bytes = key.unsafeArray();
        byte[] separator = query.separator.unsafeArray();
        int last = Math.min(bytes.length, NAME_BYTES_MAX) - separator.length;
        for (int at = start; at <= last; at++) {
            if (Arrays.equals(bytes, at, at + separator.length, separator, 0, separator.length)) {
                if (at > start) {
                    return at + separator.length;
                }
                at += separator.length - 1;
            }
        }
        return -1;
    }

    private void close() {
        Level level = open.removeLast();
        if (level.liveBytes + level.historyBytes > 0) {
            largest.add(new Row(level.name, level.keys, level.liveBytes, level.historyBytes));
        }
        if (largest.size() > query.limit) {
            largest.removeLast();
        }
    }
}
