package dev.akkad.store.memory;

import dev.akkad.base.Bytes;
import dev.akkad.store.records.CheckpointStore;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The durable state at one moment, in chunks. */
record MemorySnapshot(long index, long term, ByteBuffer unread) implements CheckpointStore.Snapshot {
    @Override
    public @Nullable Bytes next(int bytesMax) {
        if (!unread.hasRemaining()) {
            return null;
        }
        byte[] piece = new byte[Math.min(bytesMax, unread.remaining())];
        unread.get(piece);
        return Bytes.wrap(piece);
    }

    @Override
    public void close() {}
}
