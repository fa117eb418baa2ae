package dev.akkad.store.level;

import java.io.IOException;
import java.util.Map;
import org.iq80.leveldb.DBIterator;

/**
 * Iterates forward over a point-in-time view of a database: {@link #next}, then {@link #key} and {@link #value}.
 *
 * <p>A block that cannot be read is an {@link IOException}, never an early end.
 */
final class DriverCursor implements LevelCursor {
    private static final byte[] NONE = {};

    private final LevelDb db;
    private final DBIterator iterator;
    private byte[] key = NONE;
    private byte[] value = NONE;

    DriverCursor(LevelDb db, DBIterator iterator, byte[] from) throws IOException {
        this.db = db;
        this.iterator = iterator;
        try {
            seek(from);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Repositions within the same view: {@link #next} moves to the first record at or after {@code from}. */
    @Override
    public void seek(byte[] from) throws IOException {
        try {
            // Not seekToFirst: the native driver reports errors of seek only.
            iterator.seek(from);
        } catch (RuntimeException e) {
            throw db.failed("read", e);
        }
    }

    @Override
    public boolean next() throws IOException {
        try {
            if (!iterator.hasNext()) {
                return false;
            }
            Map.Entry<byte[], byte[]> entry = iterator.next();
            key = entry.getKey();
            value = entry.getValue();
            return true;
        } catch (RuntimeException e) {
            throw db.failed("read", e);
        }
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
    public void close() throws IOException {
        try {
            iterator.close();
        } catch (RuntimeException e) {
            throw db.failed("close", e);
        }
    }
}
