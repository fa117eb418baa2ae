package dev.akkad.store.memory;

import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.CheckpointStoreContract;
import java.io.IOException;

final class MemoryStoreContractTest extends CheckpointStoreContract {
    private final Disk disk = new Disk(new DiskListener() {});

    @Override
    protected CheckpointStore open() throws IOException {
        return disk.open().openStore();
    }

    @Override
    protected CheckpointStore.Incoming incoming(long index) throws IOException {
        return disk.open().incoming();
    }

    @Override
    protected void adopt(long index) throws IOException {
        disk.open().adopt(index);
    }
}
