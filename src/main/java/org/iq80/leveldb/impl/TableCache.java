package org.iq80.leveldb.impl;

import dev.akkad.store.level.CheckedTable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.iq80.leveldb.table.UserComparator;
import org.iq80.leveldb.util.InternalTableIterator;
import org.iq80.leveldb.util.Slice;

/**
 * The tables that the driver has open. Its own class verifies no checksum, and keeps deleted tables mapped until they
 * are garbage-collected.
 */
public final class TableCache {
    private final File directory;
    private final int openMax;
    private final UserComparator order;
    /** By file number, least recently used first. */
    private final Map<Long, CheckedTable> open = new LinkedHashMap<>(16, 0.75f, true);

    /** @param unusedVerifyChecksums ignored: checksums are always verified */
    public TableCache(File directory, int openMax, UserComparator order, boolean unusedVerifyChecksums) {
        this.directory = directory;
        this.openMax = openMax;
        this.order = order;
    }

    public InternalTableIterator newIterator(FileMetaData file) {
        return newIterator(file.getNumber());
    }

    public InternalTableIterator newIterator(long number) {
        return new InternalTableIterator(find(number).table().iterator());
    }

    public long getApproximateOffsetOf(FileMetaData file, Slice key) {
        return find(file.getNumber()).table().getApproximateOffsetOf(key);
    }

    private synchronized CheckedTable find(long number) {
        CheckedTable table = open.get(number);
        if (table == null) {
            if (open.size() >= openMax) {
                evict(open.keySet().iterator().next());
            }
            try {
                table = new CheckedTable(new File(directory, Filename.tableFileName(number)), order);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            open.put(number, table);
        }
        return table;
    }

    public synchronized void evict(long number) {
        CheckedTable table = open.remove(number);
        try {
            if (table != null) {
                table.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public synchronized void close() {
        List.copyOf(open.keySet()).forEach(this::evict);
    }
}
