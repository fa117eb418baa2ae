package dev.akkad.store;

import dev.akkad.machine.storage.MachineStore;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.directory.JournalHome;
import dev.akkad.store.format1.Format1View;
import dev.akkad.store.journal.HistoryReplay;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.JournalVerification;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.StoreEtcdFile;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.state.TableView;
import dev.akkad.store.table.Salvage;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the data directory of a stopped member, in either format. It writes nothing, so the directory may be full or
 * read-only, and it opens the journal only to replay it, so that may be damaged.
 */
public final class OfflineStore implements Closeable {
    /** Resources to close, most recently opened first. */
    private final Deque<Closeable> opened = new ArrayDeque<>();

    private final DataDirLayout layout;
    private final StoreView view;

    /** The directory must be founded. */
    public OfflineStore(Path dataDirectory) throws IOException {
        this(dataDirectory, null);
    }

    /** @param salvage null = damage is an error */
    public OfflineStore(Path dataDirectory, @Nullable Salvage salvage) throws IOException {
        layout = new DataDirLayout(dataDirectory);
        try {
            lock(layout.member());
            view = open(Objects.requireNonNull(IdentityFile.read(layout)), salvage);
            opened.push(view);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void lock(Path directory) throws IOException {
        if (Files.isWritable(directory.resolve("lock"))) {
            opened.push(DirectoryLock.take(directory));
        }
    }

    private StoreView open(IdentityFile identity, @Nullable Salvage salvage) throws IOException {
        if (identity.isFormat1()) {
            return new Format1View(layout.format1Store());
        }
        Tables tables = Tables.open(layout.existingStore(identity.store()), TableSettings.STANDARD, salvage);
        opened.push(tables);
        return new TableView(tables.view());
    }

    /** The last entry of the log that the store has applied. */
    public long index() {
        return view.meta().index();
    }

    public long liveBytes() {
        return view.meta().liveBytes();
    }

    /** Supports only scans, one at a time. */
    public MachineStore store() throws IOException {
        return ScannedStore.of(view);
    }

    /** The same for a reader that needs no revision's value. */
    public MachineStore storeWithoutValues() throws IOException {
        return ScannedStore.withoutValues(view);
    }

    /**
     * Closing the file ends all reading of the store.
     *
     * @param clusterVersion that the file carries, such as {@code 3.6.0}; empty = the stored one
     */
    public CheckpointStore.EtcdFile etcdFile(String clusterVersion) throws IOException {
        view.rewind();
        return new StoreEtcdFile(view, clusterVersion);
    }

    /** Visits every record of the journal that is on disk, those kept with {@code --keep-log} first. */
    public void replay(JournalLog.Visitor visitor) throws IOException {
        JournalHome.requireOwn(layout);
        lock(layout.journalHome());
        new HistoryReplay(JournalVerification.of(layout.journal(), layout.journalMark()), visitor)
                .run(layout.history());
    }

    @Override
    public void close() throws IOException {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
