package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MemberRecord;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.level.Directories;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    private final Path target;
    private final Path staging;
    private final boolean isTargetNew;
    private final DataDir directory;
    private @Nullable TableStore store;

    private RestoreArea(Path target, Path staging, boolean isTargetNew, DataDir directory) {
        this.target = target;
        this.staging = staging;
        this.isTargetNew = isTargetNew;
        this.directory = directory;
    }

    /** Starts a restore. The target must be missing, or empty apart from the remains of an unfinished restore. */
    public static RestoreArea open(Path target, Identity identity, DataDir.Settings settings) throws IOException {
        DataDirLayout layout = new DataDirLayout(target);
        if (Files.exists(target) && !layout.isEmptyButForRestore()) {
            throw new IOException("data-dir \"" + target + "\" not empty or could not be read");
        }
        boolean isTargetNew = !Files.exists(target);
        Directories.createPrivate(target);
        Path staging = layout.restoring();
        Path member = new DataDirLayout(staging).member();
        if (Files.isDirectory(member)) {
            // Throws if another restore is still running.
            DirectoryLock.take(member).close();
        }
        Directories.delete(staging);
        try {
            DataDir directory = DataDir.open(staging, settings);
            try {
                directory.found(identity);
            } catch (IOException | RuntimeException e) {
                directory.close();
                throw e;
            }
            return new RestoreArea(target, staging, isTargetNew, directory);
        } catch (DataDirLockedException e) {
            throw e; // the files belong to another restore
        } catch (IOException e) {
            remove(target, staging, isTargetNew);
            throw e;
        }
    }

    /**
     * Copies the snapshot's contents into the store, and writes the first journal record.
     *
     * @param bump how much to add to the revision, marking all before as compacted; 0 = no bump
     * @param firstRecord journal record stating that the log begins with a snapshot at INDEX and TERM
     * @return the revision of the newest record
     */
    public long fill(
            Path source,
            SnapshotFile file,
            List<MemberRecord> members,
            long bump,
            Bytes firstRecord,
            ReadProgress progress)
            throws IOException {
        SnapshotImport copy;
        try (CheckpointStore.Incoming incoming = directory.incoming(INDEX)) {
            copy = new SnapshotImport(source, file, incoming, progress);
            copy.run(members, bump, INDEX, TERM);
        }
        directory.restoredFrom(copy.source());
        directory.adopt(INDEX);
        try (LevelJournal journal = directory.openJournal()) {
            journal.append(List.of(new JournalLog.Record(1, 0, firstRecord)), INDEX);
        }
        return copy.revision();
    }

    /** The store as the member will find it, to be verified before {@link #publish}. */
    public CheckpointStore store() throws IOException {
        TableStore open = store;
        if (open == null) {
            open = directory.openStore();
            store = open;
        }
        return open;
    }

    /** Moves the directory into place. */
    public void publish() throws IOException {
        closeAll();
        Path made = new DataDirLayout(staging).member();
        for (Path path : Directories.list(made)) {
            if (Files.isDirectory(path)) {
                Directories.syncAll(path);
            }
        }
        Directories.syncAll(made);
        Ownership.follow(isTargetNew ? target.resolve("..") : target, isTargetNew ? target : made);
        Files.move(made, new DataDirLayout(target).member(), java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(target);
        Directories.delete(staging);
        Directories.sync(target);
    }

    private void closeAll() {
        if (store != null) {
            store.close();
            store = null;
        }
        directory.close();
    }

    /** Deletes the directory, unless it was published. */
    @Override
    public void close() throws IOException {
        closeAll();
        remove(target, staging, isTargetNew);
    }

    private static void remove(Path target, Path staging, boolean isTargetNew) throws IOException {
        Directories.delete(staging);
        if (isTargetNew && Directories.list(target).isEmpty()) {
            Files.delete(target);
        }
    }
}
