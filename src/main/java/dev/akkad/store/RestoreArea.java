package dev.akkad.store;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DataDirLockedException;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.Directories;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.StoreBuilder;
import dev.akkad.store.table.TableSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A data directory being restored from a snapshot. It is built under {@code DIR/restoring} and moved into place with
 * one rename when every byte is synced. After a crash no member starts on the directory, and the next restore clears
 * it.
 *
 * <p>The result looks like a member that installed a snapshot at ({@link #INDEX}, {@link #TERM}), so startup needs no
 * special case for restores, and all members restored from one file begin in the same state.
 */
public final class RestoreArea implements Closeable {
    /** Index at which the new log begins. */
    public static final long INDEX = 1;

    public static final long TERM = 1;

    /**
     * @param bump how much to add to the revision, marking all before as compacted; 0 = no bump
     * @param standby whether the new cluster is a standby
     * @param parent the history that the snapshot is of, as far as that is known
     */
    public record Options(long bump, boolean standby, Lineage parent) {
        public static final Options NONE = new Options(0, false);

        /** A snapshot file does not say whose it is. */
        public Options(long bump, boolean standby) {
            this(bump, standby, Lineage.UNKNOWN);
        }
    }

    private final Path target;
    private final DataDirLayout staging;
    private final boolean isTargetNew;
    private final DataDir directory;
    private final TableSettings tables;

    /** Starts a restore. The target must be missing, or empty apart from the remains of an unfinished restore. */
    public RestoreArea(Path target, Identity identity, DataDir.Settings settings) throws IOException {
        DataDirLayout layout = new DataDirLayout(target);
        this.target = target;
        this.staging = new DataDirLayout(layout.restoring());
        this.isTargetNew = !Files.exists(target);
        this.tables = settings.store();
        requireEmpty(target);
        Directories.createPrivate(target);
        if (Files.isDirectory(staging.member())) {
            // Throws if another restore is still running.
            DirectoryLock.take(staging.member()).close();
        }
        Directories.delete(staging.root());
        try {
            directory = DataDir.open(staging.root(), settings);
            try {
                directory.found(identity);
            } catch (IOException | RuntimeException e) {
                directory.close();
                throw e;
            }
        } catch (DataDirLockedException e) {
            throw e; // the files belong to another restore
        } catch (IOException e) {
            remove();
            throw e;
        }
    }

    public static void requireEmpty(Path target) throws IOException {
        if (Files.exists(target) && !new DataDirLayout(target).isEmptyButForRestore()) {
            throw new IOException("data-dir \"" + target + "\" not empty or could not be read");
        }
    }

    /**
     * Copies the snapshot's contents into the store, and writes the first journal record.
     *
     * @param firstRecord journal record stating that the log begins with a snapshot at INDEX and TERM
     * @return the revision of the newest record
     */
    public long fill(
            Path source,
            SnapshotFile file,
            List<MemberRecord> members,
            Options options,
            Bytes firstRecord,
            ReadProgress progress)
            throws IOException {
        SnapshotImport copy;
        try (StoreBuilder builder = new StoreBuilder(staging.received(INDEX), tables, directory.space())) {
            copy = new SnapshotImport(source, file, builder, progress);
            copy.run(members, options, INDEX, TERM);
        }
        directory.restoredFrom(copy.source());
        directory.adopt(INDEX);
        try (LevelJournal journal = directory.openJournal()) {
            journal.append(List.of(new JournalLog.Record(1, 0, firstRecord)), INDEX);
        }
        return copy.revision();
    }

    /** The store as the member will find it, to be verified and closed before {@link #publish}. */
    public CheckpointStore openStore() throws IOException {
        return directory.openStore();
    }

    /** Moves the directory into place. */
    public void publish() throws IOException {
        directory.close();
        Path made = staging.member();
        for (Path path : Directories.list(made, Files::isDirectory)) {
            Directories.syncAll(path);
        }
        Directories.syncAll(made);
        Ownership.follow(isTargetNew ? target.resolve("..") : target, isTargetNew ? target : made);
        Directories.rename(made, new DataDirLayout(target).member());
        Directories.delete(staging.root());
        Directories.sync(target);
    }

    /** Deletes the directory, unless it was published. */
    @Override
    public void close() throws IOException {
        directory.close();
        remove();
    }

    private void remove() throws IOException {
        Directories.delete(staging.root());
        if (isTargetNew && Directories.list(target).isEmpty()) {
            Files.delete(own(target));
        }
    }
}
