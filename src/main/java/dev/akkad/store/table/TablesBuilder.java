package dev.akkad.store.table;

import dev.akkad.base.Bytes;
import dev.akkad.base.DaemonThreads;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.store.level.Directories;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a new store at the disk's speed: a second thread syncs some megabytes while the next are written. The catalog
 * comes last, as one record, so no part of the store can be taken for the whole.
 */
public final class TablesBuilder implements Closeable {
    /** With less, the cost of each sync keeps the disk from its speed. */
    private static final long PIECES_PER_SYNC = 2;

    private final TableDirectory directory;
    private final TableSettings settings;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Tables.BUFFER_BYTES);
    private final Map<Long, Catalog.Listing> listings = new TreeMap<>();
    private final ExecutorService syncer = Executors.newSingleThreadExecutor(DaemonThreads.factory("akkad-table-sync"));
    private CompletableFuture<?> syncing = CompletableFuture.completedFuture(null);
    private @Nullable TableWriter writer;
    private @Nullable Revision last;
    private long unsyncedBytes;

    /** @param path a directory that is missing or empty */
    public TablesBuilder(Path path, TableSettings settings) throws IOException {
        Directories.createPrivate(path);
        this.directory = new TableDirectory(path, Set.of());
        this.settings = settings;
    }

    /** @throws IllegalArgumentException unless the revisions ascend */
    public void append(Row row) throws IOException {
        if (last != null && last.compareTo(row.revision()) >= 0) {
            throw Slots.outOfOrder(row.revision());
        }
        last = row.revision();
        if (writer == null) {
            TableFile file = directory.create();
            file.release(); // nothing reads it
            writer = new TableWriter(Table.empty(file), settings.withoutSync(), buffer);
        }
        writer.append(row);
        unsyncedBytes += TableFormat.blockBytes(row);
        if (writer.isFull()) {
            endTable(writer);
        } else if (unsyncedBytes >= PIECES_PER_SYNC * settings.pieceBytes()) {
            startSync(writer.path());
        }
    }

    private void endTable(TableWriter ending) throws IOException {
        writer = null;
        try (ending) {
            Table table = ending.finish(ending.isFull());
            listings.put(table.file().number, Catalog.Listing.of(table, new BitSet()));
        }
        startSync(ending.path());
    }

    private void startSync(Path file) throws IOException {
        awaitSync();
        unsyncedBytes = 0;
        if (settings.sync()) {
            syncing = CompletableFuture.runAsync(() -> sync(file), syncer);
        }
    }

    private static void sync(Path file) {
        try {
            Directories.sync(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitSync() throws IOException {
        try {
            syncing.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof UncheckedIOException failure ? failure.getCause() : new IOException(e);
        }
    }

    /** Makes the store durable. @param buckets the records other than revisions */
    public void finish(long index, long term, Map<Bytes, @Nullable Bytes> buckets) throws IOException {
        if (writer != null) {
            endTable(writer);
        }
        awaitSync();
        new Catalog(directory.path, settings).rewrite(new Catalog.Edit(index, term, listings, buckets));
    }

    @Override
    public void close() throws IOException {
        syncer.shutdown();
        if (writer != null) {
            writer.close();
        }
    }
}
