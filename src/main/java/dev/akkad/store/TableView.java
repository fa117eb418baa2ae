package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One commit of the tables as the records of {@link StoreFormat}: the meta record, the revisions, the buckets. */
final class TableView implements StoreView {
    private final Tables.View view;
    private final StoreFormat.Meta meta;
    private @Nullable Iterator<Map.Entry<Bytes, Bytes>> buckets;
    private byte[] key = {};
    private byte[] value = {};
    private boolean closed;

    TableView(Tables.View view) {
        this.view = view;
        this.meta = new StoreFormat.Meta(
                view.state().index(), view.state().term(), view.state().liveBytes());
    }

    @Override
    public StoreFormat.Meta meta() {
        return meta;
    }

    @Override
    public boolean next() throws IOException {
        if (buckets == null) {
            buckets = view.buckets().entrySet().iterator();
            return show(StoreFormat.META_KEY, StoreFormat.encode(meta));
        }
        Row row = view.rows().next();
        if (row != null) {
            return show(
                    StoreFormat.revisionKey(row.revision(), row.tombstone()),
                    row.value().unsafeArray());
        }
        if (!buckets.hasNext()) {
            return false;
        }
        Map.Entry<Bytes, Bytes> record = buckets.next();
        return show(record.getKey().unsafeArray(), record.getValue().unsafeArray());
    }

    private boolean show(byte[] nextKey, byte[] nextValue) {
        key = nextKey;
        value = nextValue;
        return true;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public byte[] value() {
        return value;
    }

    @Override
    public void rewind() {
        buckets = null;
        view.rows().rewind();
    }

    @Override
    public void requireOpen(String what) throws IOException {
        if (closed) {
            throw new IOException(what + " of the store is closed");
        }
    }

    @Override
    public void close() {
        closed = true;
        view.rows().close();
    }
}
