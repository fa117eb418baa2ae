package dev.akkad.store.state;

import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The records that the tables would have if a batch were written to them. */
final class StagedView implements StoreView {
    private final TableView durable;
    private final StagedBatch batch;
    private final Set<Revision> removed;
    private final StoreFormat.Meta meta;
    private Iterator<Row> rows;
    /** Null while the current record is that of {@link #durable}. */
    private @Nullable Row row;

    private boolean hasDurable;

    StagedView(Tables.View view, StagedBatch batch, long index, long term) {
        batch.buckets.forEach((key, value) -> view.buckets().compute(key, (same, before) -> value));
        this.durable = new TableView(view);
        this.batch = batch;
        this.removed = Set.copyOf(batch.removed);
        this.meta = new StoreFormat.Meta(index, term, durable.meta().liveBytes() + batch.liveBytes);
        this.rows = PendingRows.rowsOf(batch.rows);
    }

    @Override
    public StoreFormat.Meta meta() {
        return meta;
    }

    @Override
    public boolean next() throws IOException {
        return nextKept(true);
    }

    @Override
    public boolean nextLength() throws IOException {
        return nextKept(false);
    }

    private boolean nextKept(boolean needsValue) throws IOException {
        while (advance(needsValue)) {
            if (!StoreFormat.isRevisionKey(key()) || !removed.contains(StoreFormat.revision(key()))) {
                return true;
            }
        }
        return false;
    }

    /** The staged revisions follow the durable ones, so the first record of the buckets waits for them. */
    private boolean advance(boolean needsValue) throws IOException {
        if (row == null) {
            hasDurable = needsValue ? durable.next() : durable.nextLength();
            if (hasDurable && (StoreFormat.isMetaKey(durable.key()) || StoreFormat.isRevisionKey(durable.key()))) {
                return true;
            }
        }
        row = rows.hasNext() ? rows.next() : null;
        return row != null || hasDurable;
    }

    @Override
    public byte[] key() {
        return row == null ? durable.key() : StoreFormat.revisionKey(row.revision(), row.tombstone());
    }

    @Override
    public byte[] value() {
        if (row != null) {
            return row.value().unsafeArray();
        }
        return StoreFormat.isMetaKey(durable.key()) ? StoreFormat.encode(meta) : durable.value();
    }

    @Override
    public int valueLength() {
        return row == null ? durable.valueLength() : row.value().length();
    }

    @Override
    public void rewind() {
        durable.rewind();
        rows = PendingRows.rowsOf(batch.rows);
        row = null;
    }

    @Override
    public void requireOpen(String what) throws IOException {
        durable.requireOpen(what);
    }

    @Override
    public void close() {
        durable.close();
    }
}
