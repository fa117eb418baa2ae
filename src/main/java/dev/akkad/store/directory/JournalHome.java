package dev.akkad.store.directory;

import static dev.akkad.store.level.Tenancy.own;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.store.journal.JournalFiles;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The journal's directory under {@code --wal-dir}. A symbolic link in the data directory points to it, so that tools
 * find it without the flag. Each one gets a fresh name, so another member's files are never overwritten.
 */
public final class JournalHome {
    private static final String OWNER = "owner";

    private JournalHome() {}

    /**
     * Moves the journal under {@code walDir} unless it is already there. The link is switched last, atomically.
     *
     * @return the lock on the journal's directory; null if the journal is inside the data directory
     */
    public static @Nullable DirectoryLock prepare(DataDirLayout layout, @Nullable Path walDir) throws IOException {
        Path link = layout.journalHome();
        if (walDir != null && Files.isSymbolicLink(link)) {
            Path relocated = walDir.resolve(Files.readSymbolicLink(link).getFileName());
            if (Files.isDirectory(relocated) && !isSame(link, relocated)) {
                point(link, relocated); // the operator has moved or copied it
            }
        }
        requirePresent(layout);
        if (!Files.isSymbolicLink(link) && Files.isDirectory(link)) { // a copy that followed the link
            if (Files.exists(layout.journal())) {
                Directories.rename(layout.journal(), layout.member().resolve("journal"));
            }
            Directories.delete(link);
        }
        if (walDir != null && !isBelow(walDir, layout.member()) && !isSame(link.resolve(".."), walDir)) {
            move(layout, walDir);
        }
        if (!Files.exists(link)) {
            return null;
        }
        claim(layout);
        Directories.sync(link); // a killed process may have made the journal's directory
        return DirectoryLock.take(link);
    }

    /** Deletes the journal that a move left inside. Verify the one outside first: a copied backup looks the same. */
    public static void deleteMoved(DataDirLayout layout) throws IOException {
        if (Files.exists(layout.journalHome()) && JournalFiles.exists(layout.journal())) {
            Directories.delete(layout.member().resolve("journal"));
        }
    }

    /** Records which data directory owns the journal: a copy has the same link, and must not write to it. */
    private static void claim(DataDirLayout layout) throws IOException {
        if (!isSame(requireOwn(layout), layout.member())) {
            Directories.replace(
                    layout.journalHome().resolve(OWNER),
                    layout.member().toRealPath().toUri().toString().getBytes(UTF_8));
        }
    }

    /** Throws if the journal is away, or another directory's. Writes nothing. Returns the recorded owner. */
    public static Path requireOwn(DataDirLayout layout) throws IOException {
        requirePresent(layout);
        Path link = layout.journalHome();
        Path ownerFile = link.resolve(OWNER);
        Path owner = Files.exists(ownerFile) ? Path.of(URI.create(Files.readString(ownerFile))) : ownerFile;
        if (!isSame(owner, layout.member()) && isSame(owner.resolve(link.getFileName()), link)) {
            throw new IOException("the journal in " + link.toRealPath() + " is in use by " + owner);
        }
        return owner;
    }

    private static void requirePresent(DataDirLayout layout) throws IOException {
        if (layout.isJournalAway()) {
            throw new IOException("the journal of " + layout.root() + " is in "
                    + Files.readSymbolicLink(layout.journalHome()) + ", which is not there");
        }
    }

    private static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    /** Operators often pass etcd's default, {@code member/wal}; the journal then stays where it is. */
    private static boolean isBelow(@Nullable Path path, Path directory) throws IOException {
        return path != null && (isSame(path, directory) || isBelow(path.getParent(), directory));
    }

    private static void move(DataDirLayout layout, Path walDir) throws IOException {
        Path link = layout.journalHome();
        Path former = Files.exists(link) ? link.toRealPath() : null;
        DirectoryLock lock = former == null ? null : DirectoryLock.take(former);
        try (lock) {
            Directories.createPrivate(walDir);
            Directories.syncName(walDir);
            point(link, copy(layout.journal(), walDir));
        }
        if (former != null) {
            LoggerFactory.getLogger(JournalHome.class)
                    .info("moved the journal; this member no longer needs {}", former);
        }
    }

    private static Path copy(Path journal, Path walDir) throws IOException {
        Path home = Files.createTempDirectory(own(walDir), "akkad-");
        try {
            if (Files.exists(journal)) {
                JournalFiles.copy(journal, home.resolve("journal"));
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
        Files.deleteIfExists(own(fresh));
        Directories.rename(Files.createSymbolicLink(fresh, home.toRealPath()), link);
    }
}
