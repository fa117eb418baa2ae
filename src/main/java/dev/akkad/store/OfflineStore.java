package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineStore;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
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

    private final TableStore store;
    private final Tables tables;

    /** @param scratch where a directory of some tens of MiB may be made */
    public OfflineStore(Path dataDirectory, Path scratch) throws IOException {
        try {
            DataDirLayout layout = new DataDirLayout(dataDirectory);
            if (Files.isWritable(layout.member().resolve("lock"))) {
                opened.push(DirectoryLock.take(layout.member()));
            }
            tables = Tables.open(
                    layout.store(
                            Objects.requireNonNull(IdentityFile.read(layout)).store()),
                    TableSettings.STANDARD);
            opened.push(tables);
            store = new TableStore(
                    tables, new SpaceGuard(() -> 0, new SpaceGuard.Marks(0, 0, 0), scratch.resolve("none")));
            opened.push(store);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Writes to it are discarded on close. */
    public CheckpointStore store() {
        return store;
    }

    /** @param version the cluster version that the file carries, such as {@code 3.6.0}; empty = the stored one */
    public CheckpointStore.EtcdFile etcdFile(String version) throws IOException {
        Tables.View view = tables.view();
        if (!version.isEmpty()) {
            byte[] key = StoreFormat.bucketKey(MachineStore.Bucket.CLUSTER, EtcdRecords.CLUSTER_VERSION.unsafeArray());
            view.buckets().put(Bytes.wrap(key), Bytes.utf8(version));
        }
        return new StoreEtcdFile(new TableView(view));
    }

    @Override
    public void close() throws IOException {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
