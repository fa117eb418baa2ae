package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.table.Row;
import dev.akkad.store.table.RowLength;
import dev.akkad.store.table.TableCursor;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One commit of the tables as the records of {@link StoreFormat}: the meta record, the revisions, the buckets. */
public final class TableView implements StoreView {
    private final Tables.View view;
    private final TableCursor<RowLength> lengths;
    private final StoreFormat.Meta meta;
    private @Nullable Iterator<Map.Entry<Bytes, Bytes>> buckets;
    private byte[] key = {};
    private byte[] value = {};
    private int valueLength;
    private boolean closed;

    public TableView(Tables.View view) {
        this.view = view;
        this.lengths = view.rows().lengths();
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
            return showMeta();
        }
        Row row = view.rows().next();
        return row == null
                ? showNext(buckets)
                : show(
                        StoreFormat.revisionKey(row.revision(), row.tombstone()),
                        row.value().unsafeArray());
    }

    @Override
    public boolean nextLength() throws IOException {
        if (buckets == null) {
            return showMeta();
        }
        RowLength row = lengths.next();
        if (row == null) {
            return showNext(buckets);
        }
        show(StoreFormat.revisionKey(row.revision(), row.tombstone()), Bytes.EMPTY.unsafeArray());
        valueLength = row.bytes() - StoreFormat.revisionKeyBytes(row.tombstone());
        return true;
    }

    private boolean showMeta() {
        buckets = view.buckets().entrySet().iterator();
        return show(StoreFormat.metaKey(), StoreFormat.encode(meta));
    }

    private boolean showNext(Iterator<Map.Entry<Bytes, Bytes>> records) {
        if (!records.hasNext()) {
            return false;
        }
        Map.Entry<Bytes, Bytes> record = records.next();
        return show(record.getKey().unsafeArray(), record.getValue().unsafeArray());
    }

    private boolean show(byte[] nextKey, byte[] nextValue) {
        key = nextKey;
        value = nextValue;
        valueLength = nextValue.length;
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
    public int valueLength() {
        return valueLength;
    }

    @Override
    public long heapBytes() {
        return view.heapBytes() + lengths.bufferBytes();
    }

    @Override
    public void rewind() {
        buckets = null;
        lengths.rewind();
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
