package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDb;
import dev.akkad.store.level.LevelFiles;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a received snapshot into a new database. Its directory has a temporary name, which the next start deletes, and
 * gets its final name only when every byte is synced.
 */
final class LevelIncoming implements CheckpointStore.Incoming {
    private static final long BATCH_BYTES = 1024L * 1024;

    /** A record waiting to be written. */
    private static final class Pair {
        private final byte[] key;
        private final byte[] value;

        Pair(byte[] key, byte[] value) {
            this.key = key;
            this.value = value;
        }
    }

    private final Path partial;
    private final Path target;
    private final SpaceGuard space;
    private final LevelDb db;
    private final SnapshotFormat.Reader reader = new SnapshotFormat.Reader(this::record);
    private List<Pair> batch = new ArrayList<>();
    private long batchBytes;
    private StoreFormat.@Nullable Meta meta;
    private boolean databaseClosed;
    private boolean completed;

    LevelIncoming(Path partial, Path target, LevelSettings settings, SpaceGuard space) throws IOException {
        this.partial = partial;
        this.target = target;
        this.space = space;
        Directories.delete(partial);
        space.check(BATCH_BYTES); // opening a new database writes, too
        Directories.createPrivate(partial);
        this.db = space.open(LevelFiles.verify(partial), settings);
    }

    @Override
    public synchronized void append(Bytes piece) throws IOException {
        if (databaseClosed) {
            throw new IOException("incoming snapshot " + target.getFileName() + " is closed");
        }
        reader.add(piece);
    }

    private void record(byte[] key, byte[] value) throws IOException {
        if (Arrays.equals(key, StoreFormat.META_KEY)) {
            meta = StoreFormat.decodeMeta(value);
        }
        batch.add(new Pair(key, value));
        batchBytes += key.length + value.length;
        if (batchBytes >= BATCH_BYTES) {
            flush(false);
        }
    }

    private void flush(boolean synced) throws IOException {
        space.check(batchBytes);
        List<Pair> pairs = batch;
        batch = new ArrayList<>();
        batchBytes = 0;
        db.write(synced, out -> pairs.forEach(pair -> out.put(pair.key, pair.value)));
    }

    @Override
    public synchronized void complete(long index, long term) throws IOException {
        if (databaseClosed) {
            throw new IOException("incoming snapshot " + target.getFileName() + " is closed");
        }
        if (!reader.isComplete()) {
            throw new IOException("incoming snapshot " + target.getFileName() + " is incomplete");
        }
        StoreFormat.Meta received = meta == null ? StoreFormat.Meta.EMPTY : meta;
        if (received.index() != index || received.term() != term) {
            throw new IOException("incoming snapshot is of index " + received.index() + " term " + received.term()
                    + " (expected: " + index + " and " + term + ")");
        }
        flush(true);
        closeDatabase();
        Directories.syncAll(partial);
        Directories.delete(target);
        Directories.rename(partial, target);
        completed = true;
    }

    private void closeDatabase() throws IOException {
        if (!databaseClosed) {
            databaseClosed = true;
            db.close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closeDatabase();
        if (!completed && Files.exists(partial)) {
            Directories.delete(partial);
        }
    }
}
