package dev.akkad.store.memory;

import dev.akkad.base.Bytes;
import dev.akkad.store.records.CheckpointStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** A snapshot being received. An incomplete one is lost when the process dies. */
final class MemoryIncoming implements CheckpointStore.Incoming {
    private final Disk disk;
    private final Object process;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    MemoryIncoming(Disk disk, Object process) {
        this.disk = disk;
        this.process = process;
    }

    @Override
    public void append(Bytes piece) throws IOException {
        disk.require(process);
        bytes.write(piece.unsafeArray());
    }

    @Override
    public void complete(long index, long term) throws IOException {
        disk.require(process);
        Contents contents = Contents.decode(bytes.toByteArray());
        if (contents.index() != index || contents.term() != term) {
            throw new IOException("the snapshot is of index " + contents.index() + " term " + contents.term()
                    + " (expected: " + index + " and " + term + ")");
        }
        disk.faults().begins(DiskFaults.File.SNAPSHOT);
        disk.receive(index, contents);
        disk.faults().ends(DiskFaults.File.SNAPSHOT);
    }

    @Override
    public void close() {}
}
