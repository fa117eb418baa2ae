package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.SnapshotFormat;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.table.TableSettings;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes a received snapshot into a new store. Its directory has a temporary name, which the next start deletes, and
 * gets its final name only when every byte is synced.
 */
public final class IncomingStore implements CheckpointStore.Incoming {
    private final Path partial;
    private final Path target;
    private final StoreBuilder builder;
    private final SnapshotFormat.Reader reader;
    private boolean isClosed;

    public IncomingStore(Path partial, Path target, TableSettings settings, SpaceGuard space) throws IOException {
        this.partial = partial;
        this.target = target;
        this.builder = new StoreBuilder(partial, settings, space);
        this.reader = new SnapshotFormat.Reader(builder::record);
    }

    @Override
    public synchronized void append(Bytes piece) throws IOException {
        requireOpen();
        reader.add(piece);
    }

    @Override
    public synchronized void complete(long index, long term) throws IOException {
        requireOpen();
        if (!reader.isComplete()) {
            throw new IOException("incoming snapshot " + target.getFileName() + " is incomplete");
        }
        StoreFormat.Meta received = builder.finish();
        if (received.index() != index || received.term() != term) {
            throw new IOException("incoming snapshot is of index " + received.index() + " term " + received.term()
                    + " (expected: " + index + " and " + term + ")");
        }
        Directories.delete(target);
        Directories.rename(partial, target);
        isClosed = true;
        builder.close();
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("incoming snapshot " + target.getFileName() + " is closed");
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            builder.close();
            Directories.delete(partial);
        }
    }
}
