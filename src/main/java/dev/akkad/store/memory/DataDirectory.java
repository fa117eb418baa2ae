package dev.akkad.store.memory;

import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.util.Set;

/** One process's handle to a disk. */
public final class DataDirectory {
    private final Disk disk;
    private final Object process;

    DataDirectory(Disk disk, Object process) {
        this.disk = disk;
        this.process = process;
    }

    public JournalLog journal() {
        return new MemoryJournal(disk, process);
    }

    /** Opens the store at its durable state. Stores opened earlier can no longer write. */
    public CheckpointStore openStore() throws IOException {
        return disk.openStore(process);
    }

    public CheckpointStore.Incoming incoming() throws IOException {
        disk.require(process);
        return new MemoryIncoming(disk, process);
    }

    /** Makes the snapshot received for {@code index} the store. */
    public void adopt(long index) throws IOException {
        disk.require(process);
        disk.faults().begins(DiskFaults.File.ADOPTION);
        disk.adopt(index);
        disk.faults().ends(DiskFaults.File.ADOPTION);
    }

    public void discard(Set<Long> wanted) throws IOException {
        disk.require(process);
        disk.discard(wanted);
    }
}
