package dev.akkad.store.table;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import dev.akkad.store.level.Directories;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The durable store: revisions in tables, and the few other records in the catalog and in memory.
 *
 * <p>One commit runs at a time; one that fails changes nothing and may be repeated. Any number of threads read the
 * last commit without waiting for the next. {@link TableUpkeep} frees space and verifies values beside them.
 */
public final class Tables implements Closeable {
    /**
     * What one commit changes.
     *
     * @param rows ascending, above all earlier ones
     * @param buckets records other than revisions; null = deleted
     */
    public record Batch(
            long index, long term, Iterable<Row> rows, List<Revision> removed, Map<Bytes, @Nullable Bytes> buckets) {}

    /** Everything at one commit. Close the cursor. @param current the store's state from then on */
    public record View(
            TableSet state, TableCursor<Row> rows, SortedMap<Bytes, Bytes> buckets, Supplier<TableSet> current) {
        /** An entry in its copy of the buckets. */
        private static final int BUCKET_ENTRY_BYTES = 40;

        /** The key and the value of one, which count once the store has dropped them. */
        private static final int BUCKET_RECORD_BYTES = 120;

        /** What it keeps on the heap beyond the store's own. */
        public long heapBytes() {
            TableSet now = current.get();
            long droppedBytes = Math.max(0, state.bucketBytes() - now.bucketBytes());
            long droppedRecords = buckets.size() * droppedBytes / Math.max(1, state.bucketBytes());
            return state.slotBytesBeyond(now)
                    + rows.bufferBytes()
                    + (long) BUCKET_ENTRY_BYTES * buckets.size()
                    + BUCKET_RECORD_BYTES * droppedRecords;
        }
    }

    /** Fills a commit. */
    @FunctionalInterface
    interface Change {
        void to(Commit commit) throws IOException;
    }

    static final Revision FIRST = new Revision(0, 0);
    static final Revision END = new Revision(Long.MAX_VALUE, 0);
    static final int BUFFER_BYTES = 256 << 10;
    /** Enough to keep up with what commits append; {@link TableUpkeep} deletes the rest. */
    private static final int DELETIONS_PER_COMMIT = 2;

    final TableDirectory directory;
    final TableSettings settings;
    private final Catalog catalog;
    private final TableUpkeep upkeep = new TableUpkeep(this);
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    /** Changed together with {@link #current}, under its own lock. */
    private final SortedMap<Bytes, Bytes> buckets = new TreeMap<>();

    private volatile TableSet current;
    private volatile Object writer = this;
    /** The last writer that removed anything. */
    private volatile @Nullable Object remover;

    /** By the last append to the catalog. If that failed, the file may list them all the same. */
    private List<TableFile> lastCreated = List.of();

    private volatile boolean isClosed;
    /** The owner and the writers that have not left. */
    private int holders = 1;

    private boolean discardsWhenClosed;
    private volatile boolean isDiscarded;

    private Tables(
            TableDirectory directory,
            TableSettings settings,
            Catalog catalog,
            Catalog.Edit state,
            @Nullable Salvage salvage)
            throws IOException {
        this.directory = directory;
        this.settings = settings;
        this.catalog = catalog;
        List<TableFile> files = new ArrayList<>();
        List<Table> tables = new ArrayList<>();
        TableCursor.Buffer indexes = new TableCursor.Buffer();
        try {
            for (Map.Entry<Long, Catalog.Listing> listed : state.tables().entrySet()) {
                TableFile file = directory.open(listed.getKey());
                files.add(file);
                tables.add(
                        salvage == null
                                ? Table.open(file, listed.getValue(), indexes)
                                : salvage.open(file, listed.getValue()));
            }
            tables.sort(Comparator.comparing(Table::first));
            if (salvage != null) {
                salvage.removeBroken(tables);
            }
        } catch (IOException | RuntimeException e) {
            files.forEach(TableFile::release);
            throw e;
        }
        this.current = new TableSet(state.index(), state.term(), tables, change(state.buckets()));
    }

    /** Makes an empty store in a new directory. */
    public static void create(Path directory) throws IOException {
        Directories.createPrivate(directory);
        new Catalog(directory, TableSettings.STANDARD).rewrite(new Catalog.Edit(0, 0, Map.of(), Map.of()));
    }

    /** Opens and verifies a store. Writes nothing, so that damaged files stay as they were found. */
    public static Tables open(Path directory, TableSettings settings) throws IOException {
        return open(directory, settings, null);
    }

    /** @param salvage if not null, the store is only for reading, and lacks what that leaves out */
    public static Tables open(Path directory, TableSettings settings, @Nullable Salvage salvage) throws IOException {
        Catalog catalog = new Catalog(directory, settings);
        Catalog.Edit state = catalog.read();
        return new Tables(new TableDirectory(directory, state.tables().keySet()), settings, catalog, state, salvage);
    }

    /**
     * Syncs what {@link #open} found, before anything relies on it: a killed process may not have synced its last
     * commit. What else it left is deleted along with later commits. Refuses a store in which damage was found.
     */
    public void recover() throws IOException {
        directory.damage.requireNone(upkeep);
        Directories.sync(catalog.path);
        Directories.sync(directory.path);
    }

    public void onDamage(Consumer<IOException> listener) {
        directory.damage.reportTo(listener);
    }

    /** Deletes the index cache, and what {@link #recover} leaves to later commits. Call it before any commit. */
    public void deleteLeftovers() throws IOException {
        recover();
        directory.deleteUnlisted(Integer.MAX_VALUE);
        IndexCacheFile.deleteIn(directory.path);
    }

    public Path directory() {
        return directory.path;
    }

    public TableSet current() {
        return current;
    }

    public TableUpkeep upkeep() {
        return upkeep;
    }

    /** Makes {@code next} the only writer, and keeps the tables readable until it {@link #leave}s. */
    public synchronized void takeOver(Object next) throws IOException {
        requireOpen();
        writer = next;
        holders++;
    }

    public synchronized void leave() {
        if (--holders == 0) {
            current.tables.forEach(table -> table.file().release());
            if (discardsWhenClosed) {
                isDiscarded = true;
                synchronized (buckets) {
                    current = current.withoutTables();
                    buckets.clear();
                }
            }
        }
    }

    /** Once the last writer has left, the heap is freed too, and checksums can no longer be read. */
    public synchronized void discardWhenClosed() {
        discardsWhenClosed = true;
    }

    /** Call after a read by {@code by}. Throws if a later writer has removed records, so the read may be incomplete. */
    @SuppressWarnings("ReferenceEquality")
    public void requireWhole(Object by) throws IOException {
        Object last = remover;
        if (isDiscarded || writer != by && last != null && last != by) {
            throw replaced();
        }
    }

    /** Makes a batch durable, if {@code by} is the writer: at first, this object itself. */
    @SuppressWarnings("ReferenceEquality")
    public synchronized void write(Object by, Batch batch) throws IOException {
        if (writer != by) {
            throw replaced();
        }
        if (!batch.removed().isEmpty()) {
            remover = by;
        }
        commit(batch.index(), batch.term(), batch.buckets(), List.of(), commit -> {
            commit.append(batch.rows().iterator());
            commit.remove(batch.removed());
        });
    }

    /** Commits a change of the files that leaves the contents as they are. */
    synchronized void rearrange(List<TableFile> created, Change change) throws IOException {
        commit(current.index(), current.term(), Map.of(), created, change);
    }

    private void commit(
            long index, long term, Map<Bytes, @Nullable Bytes> changed, List<TableFile> created, Change change)
            throws IOException {
        Commit commit = new Commit(current.tables, directory, settings, buffer);
        commit.created.addAll(created);
        try {
            deleteUnlisted(DELETIONS_PER_COMMIT);
            if (catalog.needsRewrite()) {
                rewriteCatalog();
            }
            change.to(commit);
            commit.retireEmptyTables();
            if (!commit.created.isEmpty() && settings.sync()) {
                Directories.sync(directory.path);
            }
            lastCreated = commit.created;
            catalog.append(new Catalog.Edit(index, term, commit.listings, changed));
        } catch (IOException | RuntimeException e) {
            commit.created.forEach(directory::unlist);
            throw e;
        }
        synchronized (buckets) {
            current = new TableSet(index, term, commit.tables, current.bucketBytes() + change(changed));
        }
        commit.retired.forEach(directory::unlist);
    }

    /** Also makes sure that the catalog on disk is {@link #current}: a failed commit may have reached it. */
    synchronized void deleteUnlisted(int count) throws IOException {
        requireOpen();
        if (catalog.isInDoubt()) {
            directory.deleteUnlistedExcept(lastCreated); // on a full disk this makes room for the new catalog
            rewriteCatalog();
        }
        directory.deleteUnlisted(count);
    }

    private void rewriteCatalog() throws IOException {
        Map<Long, Catalog.Listing> listings = new TreeMap<>();
        for (Table table : current.tables) {
            listings.put(table.file().number, Catalog.Listing.of(table, table.removed()));
        }
        catalog.rewrite(new Catalog.Edit(current.index(), current.term(), listings, new TreeMap<>(buckets)));
    }

    /** Returns by how many bytes the buckets have grown. */
    private long change(Map<Bytes, @Nullable Bytes> changed) {
        long bytes = 0;
        for (Map.Entry<Bytes, @Nullable Bytes> record : changed.entrySet()) {
            Bytes key = record.getKey();
            Bytes value = record.getValue();
            Bytes before = value == null ? buckets.remove(key) : buckets.put(key, value);
            bytes += value == null ? 0 : key.length() + value.length();
            bytes -= before == null ? 0 : key.length() + before.length();
        }
        return bytes;
    }

    /** The record of a revision, unless it was removed. */
    public @Nullable Row row(Revision revision) throws IOException {
        List<Table> holder = retain(state -> state.between(revision, revision));
        if (holder.isEmpty()) {
            return null;
        }
        Table table = holder.get(0);
        try {
            int slot = table.find(revision);
            return slot < 0 ? null : table.row(slot);
        } finally {
            table.file().release();
        }
    }

    /** @param to excluded */
    public TableCursor<Row> rows(Revision from, Revision to) throws IOException {
        return new TableCursor<>(retain(state -> state.between(from, to)), from, to, Table::rows);
    }

    /** Like {@link #rows}, but reads only the tables' indexes. */
    public TableCursor<RevisionHead> heads(Revision from, Revision to) throws IOException {
        return new TableCursor<>(retain(state -> state.between(from, to)), from, to, Table::heads);
    }

    /** Visits the checksums of those records. It reads no file, so it also works on closed tables. */
    public void checksums(Revision from, Revision to, ChecksumVisitor visitor) {
        current.between(from, to).forEach(table -> table.checksums(from, to, visitor));
    }

    public View view() throws IOException {
        synchronized (buckets) {
            return new View(current, rows(FIRST, END), new TreeMap<>(buckets), this::current);
        }
    }

    /** Retains some tables of one commit. If a later commit has closed one meanwhile, it looks again. */
    List<Table> retain(Function<TableSet, List<Table>> choice) throws IOException {
        while (true) {
            TableSet seen = current;
            if (isDiscarded) {
                throw closed();
            }
            List<Table> tables = choice.apply(seen);
            int retained = 0;
            while (retained < tables.size() && tables.get(retained).file().retain()) {
                retained++;
            }
            if (retained == tables.size()) {
                return tables;
            }
            tables.subList(0, retained).forEach(table -> table.file().release());
            if (seen == current) {
                throw closed();
            }
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    void requireOpen() throws IOException {
        if (isClosed) {
            throw closed();
        }
    }

    private IOException closed() {
        return new IOException("store " + directory.path + " is closed");
    }

    private IOException replaced() {
        return new IOException("store " + directory.path + " has a new writer");
    }

    /** Ends all writing, so that the directory may be deleted. Writers that have not left, and cursors, still read. */
    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        upkeep.awaitStep();
        leave();
    }
}
