package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Fills a new store with records of {@link StoreFormat}. Revisions must ascend; the others may come at any time. */
final class StoreBuilder implements Closeable {
    private static final long BATCH_BYTES = 4L << 20;

    private final Tables tables;
    private final SpaceGuard space;
    private final List<Row> rows = new ArrayList<>();
    private final Map<Bytes, @Nullable Bytes> buckets = new HashMap<>();
    private StoreFormat.Meta meta = StoreFormat.Meta.EMPTY;
    private long batchBytes;

    /** Replaces whatever is in {@code directory}. */
    StoreBuilder(Path directory, TableSettings settings, SpaceGuard space) throws IOException {
        this.space = space;
        Directories.delete(directory);
        space.check(0);
        Tables.create(directory);
        this.tables = Tables.open(directory, settings);
    }

    /** Keeps both arrays. */
    void record(byte[] key, byte[] value) throws IOException {
        if (!StoreFormat.isKey(key)) {
            throw new IOException("unknown record " + Bytes.wrap(key));
        } else if (StoreFormat.isRevisionKey(key)) {
            rows.add(new Row(StoreFormat.revision(key), StoreFormat.isTombstone(key), Bytes.wrap(value)));
        } else if (Arrays.equals(key, StoreFormat.META_KEY)) {
            StoreFormat.Meta decoded = StoreFormat.decodeMeta(value);
            if (decoded == null) {
                throw new IOException("the meta record is unreadable");
            }
            meta = decoded;
        } else {
            buckets.put(Bytes.wrap(key), Bytes.wrap(value));
        }
        batchBytes += Staged.OVERHEAD_BYTES + key.length + value.length;
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    /** Makes everything durable. Returns the index and term of the meta record, and the bytes that were stored. */
    StoreFormat.Meta finish() throws IOException {
        flush();
        return new StoreFormat.Meta(meta.index(), meta.term(), tables.current().liveBytes());
    }

    private void flush() throws IOException {
        space.check(batchBytes);
        try {
            tables.write(tables, new Tables.Batch(meta.index(), meta.term(), rows, List.of(), buckets));
        } catch (IllegalArgumentException e) {
            throw new IOException("revisions out of order: " + e.getMessage(), e);
        } catch (IOException e) {
            throw NoSpaceException.ifFull(e);
        }
        rows.clear();
        buckets.clear();
        batchBytes = 0;
    }

    @Override
    public void close() {
        tables.close();
    }
}
