package dev.akkad.tools.backup.storage;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryStorageTest extends StorageContract {
    @TempDir
    private Path root;

    @Override
    Storage storage() {
        return new DirectoryStorage(root);
    }
}
