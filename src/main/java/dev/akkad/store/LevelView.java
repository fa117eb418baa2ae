package dev.akkad.store;

import dev.akkad.store.level.LevelCursor;
import dev.akkad.store.level.LevelDamagedException;
import dev.akkad.store.level.LevelDb;
import dev.akkad.store.level.StoreHandle;
import java.io.IOException;
import java.util.Arrays;

/**
 * A point-in-time view of a store for one reader; it keeps the database open.
 *
 * <p>The meta record has the lowest key, so the view itself tells its applied index. The cursor starts before that
 * record.
 */
final class LevelView implements StoreView {
    private final LevelCursor cursor;
    private final StoreFormat.Meta meta;
    private final StoreHandle handle;
    private boolean closed;

    private LevelView(StoreHandle handle, LevelCursor cursor) throws IOException {
        this.handle = handle;
        this.cursor = cursor;
        boolean hasMeta = cursor.next() && Arrays.equals(cursor.key(), StoreFormat.META_KEY);
        StoreFormat.Meta found = hasMeta ? StoreFormat.decodeMeta(cursor.value()) : StoreFormat.Meta.EMPTY;
        if (found == null) {
            throw new LevelDamagedException(
                    "store " + handle.directory() + " is damaged: its meta record is unreadable");
        }
        this.meta = found;
        rewind();
    }

    static LevelView of(StoreHandle handle) throws IOException {
        LevelDb db = handle.retain();
        LevelCursor cursor = null;
        try {
            cursor = db.cursor(StoreFormat.META_KEY);
            return new LevelView(handle, cursor);
        } catch (IOException | RuntimeException e) {
            if (cursor != null) {
                cursor.close();
            }
            handle.release();
            throw e;
        }
    }

    @Override
    public StoreFormat.Meta meta() {
        return meta;
    }

    @Override
    public boolean next() throws IOException {
        return cursor.next();
    }

    @Override
    public byte[] key() {
        return cursor.key();
    }

    @Override
    public byte[] value() {
        return cursor.value();
    }

    @Override
    public void rewind() throws IOException {
        cursor.seek(StoreFormat.META_KEY);
    }

    @Override
    public void requireOpen(String what) throws IOException {
        if (closed) {
            throw new IOException(what + " of " + handle.directory() + " is closed");
        }
    }

    /** Must not run during a read: that would crash the native driver. */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            cursor.close();
        } finally {
            handle.release();
        }
    }
}
