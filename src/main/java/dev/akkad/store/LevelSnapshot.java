package dev.akkad.store;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.Bytes;
import dev.akkad.store.level.StoreHandle;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * All records of the durable state, in chunks of equal length.
 *
 * <p>Holds a cursor, which pins the files it reads: it must be closed, and until then the database stays open.
 */
final class LevelSnapshot implements CheckpointStore.Snapshot {
    private final LevelView view;
    private final SnapshotFormat.Writer writer = new SnapshotFormat.Writer();
    private boolean more = true;
    private boolean ended;

    private LevelSnapshot(LevelView view) {
        this.view = view;
    }

    static LevelSnapshot of(StoreHandle handle) throws IOException {
        return new LevelSnapshot(LevelView.of(handle));
    }

    @Override
    public long index() {
        return view.meta().index();
    }

    @Override
    public long term() {
        return view.meta().term();
    }

    @Override
    public synchronized @Nullable Bytes next(int bytesMax) {
        require(bytesMax > 0, "bytesMax: %d (expected: positive)", bytesMax);
        try {
            view.requireOpen("snapshot");
            fill(bytesMax);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return writer.take(bytesMax);
    }

    private void fill(int bytes) throws IOException {
        while (more && writer.available() < bytes) {
            more = view.next();
            if (more) {
                writer.record(view.key(), view.value());
            }
        }
        if (!more && !ended) {
            writer.end();
            ended = true;
        }
    }

    /** Synchronized: closing the cursor during {@link #next} would crash the native driver. */
    @Override
    public synchronized void close() {
        try {
            view.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
