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
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.records.StoreEtcdFile;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.state.StoreBuilder;
import dev.akkad.store.state.TableStore;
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
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the data directory of a stopped member, in either format. It writes nothing there, so the directory may be full
 * or read-only, and it opens the journal only to replay it, so that may be damaged.
 */
public final class OfflineStore implements Closeable {
    /** Resources to close, most recently opened first. */
    private final Deque<Closeable> opened = new ArrayDeque<>();

    private final DataDirLayout layout;
    private final @Nullable Salvage salvage;
    private StoreView view;
    /** Null in format 1. */
    private @Nullable Tables tables;

    /** The directory must be founded. */
    public OfflineStore(Path dataDirectory) throws IOException {
        this(dataDirectory, null);
    }

    /** @param salvage null = damage is an error */
    public OfflineStore(Path dataDirectory, @Nullable Salvage salvage) throws IOException {
        this.layout = new DataDirLayout(dataDirectory);
        this.salvage = salvage;
        try {
            lock(layout.member());
            IdentityFile identity = Objects.requireNonNull(IdentityFile.read(layout));
            view = identity.isFormat1()
                    ? new Format1View(layout.format1Store())
                    : new TableView(open(layout.existingStore(identity.store())).view());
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

    private Tables open(Path store) throws IOException {
        Tables found = Tables.open(store, TableSettings.STANDARD, salvage);
        opened.push(found);
        tables = found;
        return found;
    }

    private void show(StoreView next) {
        opened.push(next);
        view = next;
    }

    /**
     * Shows the snapshot that was received for {@code index} instead of the store, as the member's next start would.
     *
     * @return false if there is none
     */
    public boolean adopt(long index) throws IOException {
        for (Path store : List.of(layout.received(index), layout.store(index))) {
            if (Files.isDirectory(store)) {
                show(new TableView(open(store).view()));
                return true;
            }
        }
        return false;
    }

    /** Shows the store with the whole batches that {@code changes} stages, which stay in memory. Call it once. */
    public void stage(Consumer<MachineStore> changes) throws IOException {
        show(TableStore.preview(tables != null ? tables : open(copyAsTables()), changes));
    }

    /** A store of format 1 can only be scanned, but applying an entry looks up revisions. */
    private Path copyAsTables() throws IOException {
        Path scratch = Files.createTempDirectory("akkad-");
        opened.push(() -> Directories.delete(scratch));
        Path copy = scratch.resolve("tables");
        try (StoreBuilder builder =
                new StoreBuilder(copy, TableSettings.STANDARD.withoutSync(), SpaceGuard.without(scratch))) {
            for (view.rewind(); view.next(); ) {
                builder.record(view.key(), view.value());
            }
            builder.finish();
        }
        return copy;
    }

    /** Whether the salvage has left anything out. */
    public boolean lacksRecords() {
        return salvage != null && salvage.hasLeftOut();
    }

    /** The last entry of the log that the store has applied. */
    public long index() {
        return view.meta().index();
    }

    public long term() {
        return view.meta().term();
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
        lockJournal();
        HistoryReplay.all(JournalVerification.of(layout.journal(), layout.journalMark()), layout.history(), visitor);
    }

    /** Visits the records that a start would read. It throws at any damage, but only after those that precede it. */
    public void replayIntact(JournalLog.Visitor visitor) throws IOException {
        lockJournal();
        HistoryReplay.intact(layout.journal(), layout.journalMark(), visitor);
        layout.requireJournal();
    }

    private void lockJournal() throws IOException {
        JournalHome.requireOwn(layout);
        lock(layout.journalHome());
    }

    @Override
    public void close() throws IOException {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }
}
