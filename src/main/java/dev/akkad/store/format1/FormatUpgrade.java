package dev.akkad.store.format1;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.directory.JournalHome;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalFiles;
import dev.akkad.store.journal.JournalVerification;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelFiles;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.SnapshotFormat;
import dev.akkad.store.records.StoreFormat;
import dev.akkad.store.records.StoreView;
import dev.akkad.store.state.StoreBuilder;
import dev.akkad.store.state.TableView;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a directory of format 1 into format 2. Format 2 is built whole beside format 1, which is only read; replacing
 * the {@link IdentityFile} then commits. So the identity alone says which files count, and those of the other format
 * can always be deleted: whether a crash left them, or a backup was copied over the directory.
 */
public final class FormatUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrade.class);
    private static final long TABLES_PER_PROGRESS_LINE = 8;
    /** At most what a table adds to a record, beside a second copy of the key-value without its value. */
    private static final int RECORD_OVERHEAD_BYTES = 80;

    /** @param tableBytes the most that the records take in format 2 */
    private record Digest(long records, long hash, long tableBytes) {}

    /** A store or a received snapshot to convert. */
    private record Copy(Path from, LevelFiles files, Digest digest, Path to) {
        /** The previous releases accept this name, and delete it. */
        Path partial() {
            return from.resolveSibling(from.getFileName() + ".part");
        }
    }

    private final DataDirLayout layout;
    private final TableSettings settings;
    private final SpaceGuard.Marks marks;
    private final LongSupplier usableBytes;

    public FormatUpgrade(
            DataDirLayout layout, TableSettings settings, SpaceGuard.Marks marks, @Nullable LongSupplier usableBytes) {
        this.layout = layout;
        this.settings = settings;
        this.marks = marks;
        this.usableBytes =
                Objects.requireNonNullElse(usableBytes, layout.member().toFile()::getUsableSpace);
    }

    /** @return the identity in format 2 */
    public IdentityFile run(IdentityFile former, @Nullable Path walDir) throws IOException {
        // A journal inside the directory moves only afterwards, because the first release would not find it again.
        boolean isOutside = Files.isSymbolicLink(layout.journalHome());
        DirectoryLock journalLock = JournalHome.prepare(layout, isOutside ? walDir : null);
        try (journalLock) {
            LOG.info("migrating {} to format 2; afterwards earlier releases cannot open it", layout.root());
            verifyJournal();
            List<Copy> copies = plan();
            IdentityFile identity = former.withStore(DataDirLayout.index(copies.get(0).from));
            commit(copies, identity);
            deleteFormat1Journal(layout);
            deleteFormat1Stores(layout);
            LOG.info("migrated {} to format 2", layout.root());
            return identity;
        }
    }

    private void verifyJournal() throws IOException {
        Path journal = layout.journal();
        if (!JournalFiles.isFormat1(journal) && JournalFiles.exists(journal)) {
            throw new JournalDamagedException("data directory " + layout.root() + " is of format 1, but the journal in "
                    + journal.toRealPath() + " is of format 2; if a backup was copied over the data directory, copy it"
                    + " with its journal into an empty one instead");
        }
        JournalVerification.of(journal, layout.journalMark());
    }

    /** The store first, then the snapshots that the journal may yet name. */
    private List<Copy> plan() throws IOException {
        Path store = layout.format1Store();
        List<Copy> copies = new ArrayList<>(List.of(plan(store, layout.store(DataDirLayout.index(store)))));
        for (Path received : layout.named("incoming-\\d{1,18}")) {
            long index = DataDirLayout.index(received);
            if (index > DataDirLayout.index(store)) {
                copies.add(plan(received, layout.received(index)));
            }
        }
        return copies;
    }

    private Copy plan(Path from, Path to) throws IOException {
        LevelFiles files = LevelFiles.verify(from);
        try (StoreView view = new Format1View(from, files)) {
            return new Copy(from, files, digest(view, "read", from), to);
        }
    }

    private void commit(List<Copy> copies, IdentityFile identity) throws IOException {
        List<Path> stale = deleteFormat2();
        if (!stale.isEmpty()) {
            LOG.warn("deleted what an interrupted migration or a newer state had left: {}", stale);
        }
        try {
            build(copies);
            identity.write(layout);
        } catch (IOException | RuntimeException e) {
            if (!IdentityFile.namesFormat1(layout)) {
                throw e; // only the identity's sync has failed
            }
            deleteFormat2();
            String reason = e.getMessage() + (e instanceof AccessDeniedException ? ": permission denied" : "");
            throw new IOException(
                    "cannot migrate " + layout.root() + " to format 2: " + reason
                            + "; the previous release can still use it",
                    e);
        }
    }

    private void build(List<Copy> copies) throws IOException {
        long needed = 2 * marks.stopBytes()
                + copies.stream().mapToLong(copy -> copy.digest.tableBytes).sum();
        long usable = usableBytes.getAsLong();
        if (usable < needed) {
            throw new NoSpaceException(
                    "no space left for a copy of its store: " + usable + " bytes usable (needed: " + needed + ")");
        }
        for (Copy copy : copies) {
            LOG.info("migration: copying {} records of {}", copy.digest.records, copy.from);
            write(copy);
            try (Tables tables = Tables.open(copy.partial(), settings);
                    StoreView view = new TableView(tables.view())) {
                Digest found = digest(view, "verified", copy.partial());
                if (!found.equals(copy.digest)) {
                    throw new DamagedException(
                            copy.partial() + " reads back as " + found + " (expected: " + copy.digest + ")");
                }
            }
        }
        linkJournal();
        // From the first of these names on, the previous releases refuse the directory.
        for (Copy copy : copies) {
            Directories.rename(copy.partial(), copy.to);
        }
    }

    private void write(Copy copy) throws IOException {
        SpaceGuard space = new SpaceGuard(usableBytes, marks, layout.reserve());
        // Even with --unsafe-no-fsync: the old store is about to be deleted.
        TableSettings synced = new TableSettings(settings.tableBytes(), true);
        try (StoreView view = new Format1View(copy.from, copy.files);
                StoreBuilder builder = new StoreBuilder(copy.partial(), synced, space)) {
            walk(view, "copied", copy.from, builder::record);
            builder.finish();
        }
    }

    /** The meta record counts with its index and term only: each format measures its size in its own way. */
    private Digest digest(StoreView view, String verb, Path directory) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(numbers(view.meta().index(), view.meta().term()));
        long[] records = {0};
        long[] tableBytes = {0};
        walk(view, verb, directory, (key, value) -> {
            if (!StoreFormat.isMetaKey(key)) {
                crc.update(numbers(key.length, value.length));
                crc.update(key);
                crc.update(value);
                records[0]++;
                int headBytes = StoreFormat.isRevisionKey(key)
                        ? KeyValueCodec.withoutValue(Bytes.wrap(value)).length()
                        : 0;
                tableBytes[0] += key.length + value.length + headBytes + RECORD_OVERHEAD_BYTES;
            }
        });
        return new Digest(records[0], crc.getValue(), tableBytes[0]);
    }

    private static ByteBuffer numbers(long first, long second) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(first)
                .putLong(second)
                .flip();
    }

    private void walk(StoreView view, String verb, Path directory, SnapshotFormat.Sink sink) throws IOException {
        long step = TABLES_PER_PROGRESS_LINE * settings.tableBytes();
        long bytes = 0;
        while (view.next()) {
            sink.record(view.key(), view.value());
            long before = bytes;
            bytes += view.key().length + view.value().length;
            if (bytes / step > before / step) {
                LOG.info(
                        "migration: {} {} of {} MiB of {}",
                        verb,
                        bytes >> 20,
                        view.meta().liveBytes() >> 20,
                        directory);
            }
        }
    }

    /** The old journal becomes segment 0. By links, because moving its files would take it from format 1. */
    private void linkJournal() throws IOException {
        if (!JournalFiles.isFormat1(layout.journal())) {
            return; // never opened
        }
        Path segment = JournalFiles.segment(layout.journal(), 0);
        Directories.createPrivate(segment);
        for (Path file : entries(layout.journal(), Files::isRegularFile)) {
            try {
                Files.createLink(own(segment.resolve(file.getFileName())), file);
            } catch (FileSystemException | UnsupportedOperationException e) { // no hard links on this file system
                Files.copy(file, own(segment.resolve(file.getFileName())));
            }
        }
        Directories.syncAll(segment);
    }

    /** Returns the stores and segments that it deleted. */
    private List<Path> deleteFormat2() throws IOException {
        List<Path> paths = new ArrayList<>(layout.named("(tables|received)-\\d+"));
        paths.addAll(entries(layout.journal(), Files::isDirectory));
        paths.addAll(entries(layout.history(), Files::isDirectory));
        delete(paths);
        layout.deletePartialFiles();
        for (Path marker : layout.named("wal|snap")) {
            var unused = own(marker).toFile().delete(); // fails if an operator has put something there
        }
        return paths;
    }

    /** Call once the identity of format 2 is durable. */
    public static void deleteFormat1Journal(DataDirLayout layout) throws IOException {
        // Without segments, these files are all that there is of the journal.
        if (!entries(layout.journal(), Files::isDirectory).isEmpty()) {
            if (Files.deleteIfExists(own(layout.journal().resolve("CURRENT")))) {
                Directories.sync(layout.journal()); // from here on, readers see only the segments
            }
            delete(entries(layout.journal(), Files::isRegularFile));
        }
    }

    /** For a directory that is not founded, or whose store and journal of format 2 are verified. */
    public static void deleteFormat1Stores(DataDirLayout layout) throws IOException {
        delete(layout.named("(store|incoming)-\\d+"));
    }

    private static void delete(List<Path> paths) throws IOException {
        for (Path path : paths) {
            Directories.delete(path);
        }
        for (Path parent : paths.stream().map(Path::getParent).distinct().toList()) {
            Directories.sync(parent);
        }
    }

    private static List<Path> entries(Path directory, Predicate<Path> isWanted) throws IOException {
        return Files.isDirectory(directory) ? Directories.list(directory, isWanted) : List.of();
    }
}
