package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineStore;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelFiles;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.level.StoreHandle;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/**
 * The store of a stopped member, opened without its journal and without writing to its directory, which may be damaged,
 * full or read-only. LevelDB runs in a scratch directory that links to the tables.
 */
public final class OfflineStore implements Closeable {
    /** Resources to close, most recently opened first. */
    private final Deque<Closeable> opened = new ArrayDeque<>();

    private final LevelStore store;

    /** @param scratch where a directory of some tens of MiB may be made */
    public OfflineStore(Path dataDirectory, Path scratch) throws IOException {
        try {
            store = open(new DataDirLayout(dataDirectory), scratch);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private LevelStore open(DataDirLayout layout, Path scratch) throws IOException {
        if (Files.isWritable(layout.member().resolve("lock"))) {
            opened.push(DirectoryLock.take(layout.member()));
        }
        LevelFiles files = LevelFiles.verify(
                layout.store(Objects.requireNonNull(IdentityFile.read(layout)).store()));
        Path links = Files.createTempDirectory(scratch, ".akkad-");
        opened.push(() -> Directories.delete(links));
        SpaceGuard space =
                new SpaceGuard(links.toFile()::getUsableSpace, new SpaceGuard.Marks(0, 0, 0), links.resolve("reserve"));
        space.restart(files.openingBytes());
        files.linkInto(links);
        StoreHandle handle = StoreHandle.open(links, LevelSettings.store());
        opened.push(handle);
        LevelStore linked = LevelStore.open(handle, space);
        opened.push(linked);
        return linked;
    }

    /** Writes to it are discarded on close. */
    public CheckpointStore store() {
        return store;
    }

    /** Sets the cluster version, such as {@code 3.6.0}, that snapshots of this store will carry. */
    public void clusterVersion(String version) throws IOException {
        store.put(MachineStore.Bucket.CLUSTER, EtcdRecords.CLUSTER_VERSION, Bytes.utf8(version));
        store.applied(store.appliedIndex(), store.appliedTerm());
        store.write(Objects.requireNonNull(store.seal()));
    }

    @Override
    public void close() throws IOException {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
