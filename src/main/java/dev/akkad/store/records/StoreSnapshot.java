package dev.akkad.store.records;

import static dev.akkad.base.Checks.require;

import dev.akkad.base.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * All records of the durable state, in chunks of equal length.
 *
 * <p>Must be closed: until then, the tables that it reads keep their disk space.
 */
public final class StoreSnapshot implements CheckpointStore.Snapshot {
    private final StoreView view;
    private final SnapshotFormat.Writer writer = new SnapshotFormat.Writer();
    private boolean ended;

    public StoreSnapshot(StoreView view) {
        this.view = view;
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
            while (!ended && writer.available() < bytesMax) {
                if (view.next()) {
                    writer.record(view.key(), view.value());
                } else {
                    writer.end();
                    ended = true;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return writer.take(bytesMax);
    }

    @Override
    public synchronized void close() {
        try {
            view.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
