package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.TablesBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fills a new store with records of {@link StoreFormat}. Revisions must ascend; the others may come at any time. */
public final class StoreBuilder implements Closeable {
    /** Free space is checked after this much, which is well within what the check leaves free. */
    private static final long CHECK_BYTES = 1L << 20;

    private final TablesBuilder tables;
    private final SpaceGuard space;
    private final Map<Bytes, @Nullable Bytes> buckets = new TreeMap<>();
    private StoreFormat.Meta meta = StoreFormat.Meta.EMPTY;
    private long liveBytes;
    private long uncheckedBytes;

    /** Replaces whatever is in {@code directory}. */
    public StoreBuilder(Path directory, TableSettings settings, SpaceGuard space) throws IOException {
        this.space = space;
        Directories.delete(directory);
        space.check(0);
        this.tables = new TablesBuilder(directory, settings);
    }

    /** Keeps both arrays. */
    public void record(byte[] key, byte[] value) throws IOException {
        if (!StoreFormat.isKey(key)) {
            throw new IOException("unknown record " + Bytes.wrap(key));
        }
        if (StoreFormat.isMetaKey(key)) {
            StoreFormat.Meta decoded = StoreFormat.decodeMeta(value);
            if (decoded == null) {
                throw new IOException("the meta record is unreadable");
            }
            meta = decoded;
            return;
        }
        liveBytes += key.length + value.length;
        uncheckedBytes += StagedBatch.OVERHEAD_BYTES + key.length + value.length;
        if (uncheckedBytes >= CHECK_BYTES) {
            space.check(uncheckedBytes);
            uncheckedBytes = 0;
        }
        if (StoreFormat.isRevisionKey(key)) {
            append(new Row(StoreFormat.revision(key), StoreFormat.isTombstone(key), Bytes.wrap(value)));
        } else {
            buckets.put(Bytes.wrap(key), Bytes.wrap(value));
        }
    }

    private void append(Row row) throws IOException {
        try {
            tables.append(row);
        } catch (IllegalArgumentException e) {
            throw new IOException("revisions out of order: " + e.getMessage(), e);
        } catch (IOException e) {
            throw NoSpaceException.ifFull(e);
        }
    }

    /** Makes everything durable. Returns the index and term of the meta record, and the bytes that were stored. */
    public StoreFormat.Meta finish() throws IOException {
        space.check(uncheckedBytes);
        try {
            tables.finish(meta.index(), meta.term(), buckets);
        } catch (IOException e) {
            throw NoSpaceException.ifFull(e);
        }
        return new StoreFormat.Meta(meta.index(), meta.term(), liveBytes);
    }

    @Override
    public void close() throws IOException {
        tables.close();
    }
}
