package dev.akkad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A directory for the journal outside the data directory, {@code --wal-dir}. A link in the data directory names it, so
 * that tools find it without the flag. Its name is new each time: what another member has left is never touched.
 */
final class JournalHome {
    private JournalHome() {}

    /**
     * Moves the journal below {@code walDir} unless it is there. The link changes last, in one step.
     *
     * @return the lock of its home, for a copy of the data directory names the same one; null if it has none
     */
    static @Nullable DirectoryLock settle(DataDirLayout layout, @Nullable Path walDir) throws IOException {
        Path link = layout.journalHome();
        if (layout.isJournalAway()) {
            Path named = Files.readSymbolicLink(link);
            if (walDir == null || !Files.isDirectory(walDir.resolve(named.getFileName()))) {
                throw new IOException("the journal of " + layout.root() + " is in " + named + ", which is not there");
            }
            point(link, walDir.resolve(named.getFileName()));
        }
        if (walDir != null) {
            Directories.createPrivate(walDir);
            if (!Files.exists(link) || !Files.isSameFile(link.resolve(".."), walDir)) {
                move(layout, walDir);
            }
        }
        if (!Files.exists(link)) {
            return null;
        }
        Directories.delete(layout.member().resolve("journal"));
        return DirectoryLock.take(link);
    }

    private static void move(DataDirLayout layout, Path walDir) throws IOException {
        Path link = layout.journalHome();
        Path former = Files.exists(link) ? link.toRealPath() : null;
        DirectoryLock lock = former == null ? null : DirectoryLock.take(former);
        try (lock) {
            point(link, copy(layout.journal(), walDir));
            if (former != null) {
                Directories.delete(former);
            }
        }
    }

    private static Path copy(Path journal, Path walDir) throws IOException {
        Path home = Files.createTempDirectory(walDir, "akkad-");
        try {
            if (Files.exists(journal)) {
                Path copy = home.resolve("journal");
                Directories.createPrivate(copy);
                for (Path file : Directories.list(journal)) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
                Directories.syncAll(copy);
            }
            Directories.sync(walDir);
            return home;
        } catch (IOException e) {
            Directories.delete(home);
            throw e;
        }
    }

    private static void point(Path link, Path home) throws IOException {
        Path fresh = link.resolveSibling(link.getFileName() + ".tmp");
        Files.deleteIfExists(fresh);
        Directories.rename(Files.createSymbolicLink(fresh, home.toRealPath()), link);
    }
}
