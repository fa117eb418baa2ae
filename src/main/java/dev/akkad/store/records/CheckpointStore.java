package dev.akkad.store.records;

import dev.akkad.base.Bytes;
import dev.akkad.machine.storage.MachineStore;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The state machine's store, with write-behind. The applying thread stages records and seals them into batches; one
 * other thread makes the batches durable, in order. A sealed batch is readable before it is written.
 */
public interface CheckpointStore extends MachineStore, Closeable {
    /**
     * Seals the oldest batch of what is staged up to the last {@link MachineStore#applied}; a backlog makes several,
     * each ending at an applied index. Returns null if there is none.
     */
    @Nullable
    Sealed seal();

    /**
     * Makes a batch durable. Batches must be passed in the order they were sealed. After a
     * {@code NoSpaceException}, retry with the same batch.
     */
    void write(Sealed batch) throws IOException;

    /** Applied index of the last durable batch, where a restart resumes. The Raft log must not be compacted past it. */
    long durableIndex();

    /** Bytes staged or sealed but not yet durable; used to bound the backlog. */
    long pendingBytes();

    /** A snapshot of the durable state, to send to a lagging member. Nothing is copied until it is read. */
    Snapshot snapshot();

    /** The durable state as an etcd database file. Nothing is copied until it is read. */
    EtcdFile etcdFile();

    /** Creates an empty spill file, on the store's disk, for log entries that do not fit in memory. */
    LogOverflow overflow() throws IOException;

    /** A batch waiting to be written. */
    interface Sealed {
        long appliedIndex();

        long bytes();
    }

    /** A point-in-time view at ({@link #index}, {@link #term}), read in chunks. */
    interface Snapshot extends Closeable {
        long index();

        long term();

        /** Returns the next chunk of at most {@code bytesMax} bytes, or null at the end. */
        @Nullable
        Bytes next(int bytesMax);

        @Override
        void close();
    }

    /** A point-in-time view at {@link #index} in etcd's file format: measure it first, then read it in chunks. */
    interface EtcdFile extends Closeable {
        long index();

        /** Measures up to {@code recordsMax} more records. Returns true when all are measured. */
        boolean measure(int recordsMax);

        /** Length of the file; available once it is measured. */
        long bytes();

        /** For example {@code 3.7.0}; available once the file is measured. */
        String storageVersion();

        /** What it keeps on the heap beyond the store's own, which grows as the store replaces its tables. */
        long heapBytes();

        /** Returns the next {@code bytesMax} bytes (fewer at the end), or null after the last. */
        @Nullable
        Bytes next(int bytesMax);

        @Override
        void close();
    }

    /** A snapshot being received into a directory of its own; adopted only when complete and synced. */
    interface Incoming extends Closeable {
        void append(Bytes piece) throws IOException;

        /** Syncs files and directory; afterwards the snapshot survives a crash until adopted or discarded. */
        void complete(long index, long term) throws IOException;

        /** Deletes what was received, unless it is complete. */
        @Override
        void close() throws IOException;
    }

    /** What the files take beside the keys and values that the quota counts. */
    record Overhead(long bytes, long inUseBytes) {}

    default Overhead overhead() {
        return new Overhead(0, 0);
    }
}
