package dev.akkad.store.state;

import dev.akkad.store.DataDir;
import dev.akkad.store.Fixtures;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

final class TableStoreContractTest extends CheckpointStoreContract {
    @TempDir
    Path root;

    private DataDir dir;

    @BeforeEach
    void openDirectory() throws IOException {
        dir = DataDir.open(root, Fixtures.settings(LevelDriver.AUTO));
        dir.found(new Identity(1, 2, "a"));
    }

    @AfterEach
    void closeDirectory() {
        dir.close();
    }

    /** A new process each time, as far as the disk can tell. */
    @Override
    protected CheckpointStore open() throws IOException {
        dir.close();
        dir = DataDir.open(root, Fixtures.settings(LevelDriver.AUTO));
        return dir.openStore();
    }

    @Override
    protected CheckpointStore.Incoming incoming(long index) throws IOException {
        return dir.incoming(index);
    }

    @Override
    protected void adopt(long index) throws IOException {
        dir.adopt(index);
    }
}
