package dev.akkad.store;

import static dev.akkad.base.Checks.require;

import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.directory.JournalHome;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.format1.FormatUpgrade;
import dev.akkad.store.journal.JournalHistory;
import dev.akkad.store.journal.JournalMark;
import dev.akkad.store.journal.JournalVerification;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.level.Tenancy;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.IncomingStore;
import dev.akkad.store.state.TableStore;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's data directory: its lock, its identity, the journal and the store.
 *
 * <p>When an actor restarts and opens the journal or store again, it gets a fresh instance at the durable state. The
 * previous instance can no longer write. Nothing writes to another directory that takes this one's place: see
 * {@link Tenancy}.
 *
 * <p>Installing a snapshot takes three steps: {@link #incoming} receives and syncs it; the caller records the
 * installation in its journal; {@link #adopt} names it as the store in the {@link IdentityFile}. A received snapshot
 * that the journal does not name is deleted by {@link #discardReceived}.
 */
public final class DataDir implements Closeable {
    /**
     * How the databases are opened and free space is monitored.
     *
     * @param usableBytes free space of the volume, null = ask the file system
     * @param keepsLog whether records that compactions drop from the journal stay on disk
     */
    public record Settings(
            LevelSettings journal,
            TableSettings store,
            SpaceGuard.Marks marks,
            @Nullable LongSupplier usableBytes,
            boolean keepsLog) {
        public static Settings standard() {
            return new Settings(LevelSettings.journal(), TableSettings.STANDARD, SpaceGuard.Marks.DEFAULT, null, false);
        }

        public Settings withDriver(LevelDriver driver) {
            return new Settings(journal.withDriver(driver), store, marks, usableBytes, keepsLog);
        }

        /** See {@link JournalHistory}. */
        public Settings keepingLog(boolean keeps) {
            return new Settings(journal, store, marks, usableBytes, keeps);
        }

        /** On a small volume, the marks and the files that they must leave room for shrink with it. */
        Settings forVolume(long totalBytes) {
            double factor = Math.max(1.0 / 16, (double) totalBytes / FULL_SIZE_VOLUME_BYTES);
            return usableBytes != null || totalBytes == 0 || factor >= 1
                    ? this
                    : new Settings(
                            new LevelSettings(
                                    journal.driver(), (int) (journal.segmentBytes() * factor), journal.sync()),
                            new TableSettings((int) (store.tableBytes() * factor), store.sync()),
                            marks.times(factor),
                            null,
                            keepsLog);
        }

        /** Unsafe: a power loss can lose acknowledged writes. */
        public Settings withoutSync() {
            return new Settings(journal.withoutSync(), store.withoutSync(), marks, usableBytes, keepsLog);
        }
    }

    private static final long FULL_SIZE_VOLUME_BYTES = 256L << 20;
    private static final Logger LOG = LoggerFactory.getLogger(DataDir.class);

    private final DataDirLayout layout;
    private final Settings settings;
    private final DirectoryLock lock;
    private final Tenancy tenancy;
    private final SpaceGuard space;

    /** Null if the journal is inside the directory. */
    private volatile @Nullable DirectoryLock journalLock;

    private @Nullable Tenancy journalTenancy;
    /** Null once it has been told. */
    private final AtomicReference<@Nullable Consumer<String>> replacementListener = new AtomicReference<>();

    private @Nullable IdentityFile identity;
    /** Verified at startup and not yet opened. */
    private @Nullable JournalVerification verifiedJournal;

    private @Nullable LevelJournal journal;
    private @Nullable Tables tables;
    private boolean closed;

    private DataDir(DataDirLayout layout, Settings settings) throws IOException {
        this.layout = layout;
        this.settings = settings;
        this.lock = DirectoryLock.take(layout.member());
        try {
            this.tenancy = Tenancy.begin(layout.root(), layout.member(), this::replaced);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        this.space = new SpaceGuard(
                Objects.requireNonNullElse(settings.usableBytes(), this::usableBytes),
                settings.marks(),
                layout.reserve());
    }

    private long usableBytes() {
        long bytes = layout.member().toFile().getUsableSpace();
        return journalLock == null
                ? bytes
                : Math.min(bytes, layout.journalHome().toFile().getUsableSpace());
    }

    /** Throws if the directory is not akkad's or has lost its journal. Writes nothing. */
    public static void inspect(Path directory) throws IOException {
        DataDirLayout layout = new DataDirLayout(directory);
        layout.inspect();
        if (IdentityFile.read(layout) != null) {
            layout.requireJournal();
        }
    }

    /** Whether the directory already belongs to a member. If so, the bootstrap flags are ignored. */
    public static boolean isFounded(Path directory) {
        return Files.exists(new DataDirLayout(directory).identity());
    }

    /** Whether the next start will migrate the directory. */
    public static boolean isFormat1(Path directory) throws IOException {
        return IdentityFile.namesFormat1(new DataDirLayout(directory));
    }

    /** For a founded directory: false if the first start ended before the membership reached the journal. */
    public static boolean hasLog(Path directory) {
        try {
            return !new DataDirLayout(directory).isJournalUnwritten();
        } catch (IOException e) {
            return true; // opening the directory reports the problem
        }
    }

    public static DataDir open(Path directory) throws IOException {
        return open(directory, Settings.standard());
    }

    /** Opens and locks a directory, creating or migrating it if necessary. */
    public static DataDir open(Path directory, Settings settings) throws IOException {
        return open(directory, null, settings);
    }

    /** @param walDir where to keep the journal from now on; null = leave it where it is */
    public static DataDir open(Path directory, @Nullable Path walDir, Settings settings) throws IOException {
        inspect(directory);
        DataDirLayout layout = new DataDirLayout(directory);
        Directories.createPrivate(directory);
        Directories.createPrivate(layout.member());
        long volumeBytes = Stream.of(layout.member(), walDir == null ? layout.journalHome() : walDir)
                .mapToLong(path -> path.toFile().getTotalSpace())
                .filter(bytes -> bytes > 0)
                .min()
                .orElse(0);
        DataDir dir = new DataDir(layout, settings.forVolume(volumeBytes));
        try {
            dir.start(walDir);
            return dir;
        } catch (IOException | RuntimeException e) {
            dir.close();
            throw e;
        }
    }

    /** Verifies before it deletes what a crash left, so that damaged files stay intact for analysis. */
    private void start(@Nullable Path walDir) throws IOException {
        // A killed process may not have synced the identity or the journal's link, which decide what is deleted below.
        Directories.sync(layout.member());
        identity = IdentityFile.read(layout);
        if (identity != null && identity.isFormat1()) {
            identity = new FormatUpgrade(layout, settings.store(), settings.marks(), settings.usableBytes())
                    .run(identity, walDir);
        }
        journalLock = JournalHome.prepare(layout, walDir);
        if (journalLock != null) {
            journalTenancy = Tenancy.begin(layout.journalHome(), layout.journalHome(), this::replaced);
        }
        if (identity == null) {
            layout.deletePartialFiles();
            FormatUpgrade.deleteFormat1Stores(layout);
            discard(index -> true);
            space.start();
            return;
        }
        long current = identity.store();
        tables = Tables.open(layout.existingStore(current), settings.store());
        FormatUpgrade.deleteFormat1Journal(layout);
        verifiedJournal = JournalVerification.of(layout.journal(), layout.journalMark());
        FormatUpgrade.deleteFormat1Stores(layout);
        JournalHome.deleteMoved(layout);
        layout.deletePartialFiles();
        discard(index -> index <= current); // only the journal knows whether a newer one must still be adopted
        if (space.low()) {
            tables.deleteLeftovers();
        }
        space.restart();
        layout.keepEtcdOut();
    }

    /** Deletes the unwanted ones of the snapshots and stores, except the current store. */
    private void discard(LongPredicate isUnwanted) throws IOException {
        for (long index : layout.received()) {
            if (isUnwanted.test(index)) {
                Directories.delete(layout.received(index));
            }
        }
        for (long index : layout.stores()) {
            if (isUnwanted.test(index) && (identity == null || index != identity.store())) {
                Directories.delete(layout.store(index));
            }
        }
    }

    /** The member that owns the directory; empty before it is founded. */
    public synchronized Optional<Identity> identity() {
        return Optional.ofNullable(identity).map(IdentityFile::identity);
    }

    /**
     * Whether the journal has never held a record. Such a member has neither voted nor acknowledged an entry, so its
     * identity may still be replaced.
     */
    public synchronized boolean isUnused() throws IOException {
        return identity == null || journal == null && layout.isJournalUnwritten();
    }

    /** Assigns the directory to a member. Does nothing if that member already owns it; throws if another does. */
    public synchronized void found(Identity founder) throws IOException {
        if (identity != null) {
            if (!identity.identity().equals(founder)) {
                throw new IOException("data directory " + layout.root() + " belongs to " + identity.identity()
                        + " (expected: " + founder + ")");
            }
            return;
        }
        var unused = new RebuildFiles(layout.root()).forgetDismissals(); // they were for other files
        Directories.syncName(layout.root());
        Directories.syncName(layout.member());
        // Write the identity last: if it exists, so does the rest; if not, the next start begins again.
        JournalMark.create(layout.journalMark());
        Tables.create(layout.store(0));
        identity = new IdentityFile(IdentityFile.FORMAT, founder, 0, 0, false).write(layout);
        layout.keepEtcdOut();
    }

    /** Records the hash of the snapshot that the directory was restored from. */
    public synchronized void restoredFrom(long source) throws IOException {
        identity = founded().withSource(source).write(layout);
    }

    /** See {@link IdentityFile#frontsServe}. */
    public synchronized boolean frontsServe() {
        return founded().frontsServe();
    }

    public synchronized void letFrontsServe() throws IOException {
        identity = founded().withServingFronts().write(layout);
    }

    /** The hash of the snapshot that the directory was restored from; 0 = unknown. */
    public synchronized long source() throws IOException {
        return founded().source();
    }

    /**
     * Removes the identity of an unused directory. A crash at any point leaves it either unused or without an identity.
     */
    public synchronized void forget() throws IOException {
        require(isUnused(), "data directory %s (expected: unused)", layout.root());
        Directories.delete(layout.journal());
        Directories.delete(layout.identity());
        Directories.sync(layout.member());
        identity = null;
        verifiedJournal = null;
        closeTables();
        discard(index -> true);
    }

    /** Opens and verifies the journal. A journal returned earlier can no longer write. */
    public synchronized LevelJournal openJournal() throws IOException {
        requireFounded();
        layout.requireJournal();
        if (journal != null) {
            journal.close();
        }
        JournalVerification found = verifiedJournal != null
                ? verifiedJournal
                : JournalVerification.of(layout.journal(), layout.journalMark());
        verifiedJournal = null;
        JournalHistory history = new JournalHistory(layout.history(), settings.keepsLog());
        journal = new LevelJournal(found, settings.journal(), space, history);
        return journal;
    }

    /** Opens the store at its durable state. A store returned earlier can no longer write. */
    public synchronized TableStore openStore() throws IOException {
        requireFounded();
        if (tables == null) {
            tables = Tables.open(layout.store(founded().store()), settings.store());
        }
        tables.recover();
        return new TableStore(tables, space);
    }

    private void requireFounded() throws IOException {
        if (closed) {
            throw new IOException("data directory " + layout.root() + " is closed");
        }
        Tenancy.own(layout.journalHome()); // the files of another directory must not be read either
        founded();
    }

    private IdentityFile founded() {
        require(identity != null, "data directory %s (expected: founded)", layout.root());
        return Objects.requireNonNull(identity);
    }

    /** Starts receiving the snapshot at {@code index}, replacing any received earlier for that index. */
    public synchronized CheckpointStore.Incoming incoming(long index) throws IOException {
        requireFounded();
        return new IncomingStore(layout.incomingPartial(index), layout.received(index), settings.store(), space);
    }

    /**
     * Makes the snapshot received for {@code index} the current store. A store that is still open can no longer write;
     * its readers go on in the deleted files.
     */
    public synchronized void adopt(long index) throws IOException {
        requireFounded();
        long current = founded().store();
        require(index > current, "index: %d (expected: above %d)", index, current);
        if (Files.isDirectory(layout.received(index))) {
            Directories.delete(layout.store(index));
            Directories.rename(layout.received(index), layout.store(index));
        } else if (!Files.isDirectory(layout.store(index))) { // else an earlier attempt got as far as the rename
            throw new IOException("no snapshot of index " + index + " was received in " + layout.root());
        }
        Path former = layout.store(current);
        identity = founded().withStore(index).write(layout);
        closeTables();
        try {
            Directories.delete(former);
        } catch (IOException e) { // the adoption is committed, and must not be repeated
            LOG.warn("cannot delete {}; the next start tries again: {}", former, e.toString());
        }
    }

    private void closeTables() {
        if (tables != null) {
            tables.close();
            tables = null;
        }
    }

    /** Deletes received snapshots that were not adopted, except those in {@code wanted}. */
    public synchronized void discardReceived(Set<Long> wanted) throws IOException {
        long current = founded().store();
        discard(index -> index > current && !wanted.contains(index));
    }

    /** Whether autopilot has kept an earlier member's files here. */
    public boolean hasFilesAside() {
        return new RebuildFiles(layout.root()).hasFilesAside();
    }

    /** @param listener is told once, on any thread, when another directory is found in the place of this one */
    public void onReplacement(Consumer<String> listener) {
        replacementListener.set(listener);
    }

    private void replaced(String reason) {
        Consumer<String> listener = replacementListener.getAndSet(null);
        if (listener != null) {
            listener.accept(reason);
        }
    }

    /**
     * Throws if another directory is in the place of this one. An empty place is left to the next write: the operator
     * may be between two moves, and a member that is restarted then would found a cluster there.
     */
    public void requireNotReplaced() throws IOException {
        if (Files.isDirectory(layout.member())) {
            Tenancy.own(layout.journalHome());
        }
    }

    public SpaceGuard space() {
        return space;
    }

    /** Closes the journal and the store, and releases the lock. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        replacementListener.set(null);
        try {
            if (journal != null) {
                journal.close();
            }
        } catch (IOException e) {
            LOG.warn("cannot close the journal of {}", layout.root(), e);
        }
        closeTables();
        DirectoryLock elsewhere = journalLock;
        Tenancy ofJournal = journalTenancy;
        try (lock;
                elsewhere;
                tenancy;
                ofJournal) {
            if (!tenancy.isInPlace() || ofJournal != null && !ofJournal.isInPlace()) {
                return;
            }
            if (elsewhere != null && Files.getOwner(layout.journalHome()).equals(Files.getOwner(layout.member()))) {
                Ownership.follow(layout.member(), layout.journalHome().toRealPath());
            }
            Ownership.follow(layout.member(), layout.member());
        } catch (IOException e) {
            LOG.warn("cannot release the data directory {}", layout.root(), e);
        }
    }
}
