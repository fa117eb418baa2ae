package dev.akkad.store.level;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ties the paths below a directory to the directory that was locked. An operator may move another one into its place,
 * whose files have the same names. So whatever creates, renames or deletes by path, or opens for writing, passes that
 * path through {@link #own}. Writes to a file that is already open need no check: they stay with that file.
 *
 * <p>The directory is recognized by its lock file, whose inode cannot be used again while the lock keeps it open. Like
 * the locks, the tenancies are the process's, so they also bind code that knows only a path.
 */
public final class Tenancy implements AutoCloseable {
    private static final Set<Tenancy> ALL = ConcurrentHashMap.newKeySet();

    private final Path tree;
    private final Path locked;
    /** Null on Windows, which does not move a directory with open files. */
    private final @Nullable Object lockKey;

    private final Consumer<String> replaced;

    private Tenancy(Path tree, Path locked, Consumer<String> replaced) throws IOException {
        this.tree = tree.toAbsolutePath();
        this.locked = locked;
        this.lockKey = currentKey();
        this.replaced = replaced;
    }

    /**
     * @param tree all paths that begin with it are checked
     * @param locked the directory, in that tree, whose file {@code lock} the caller has open
     * @param replaced gets the reason whenever a check finds another directory there
     */
    public static Tenancy begin(Path tree, Path locked, Consumer<String> replaced) throws IOException {
        Tenancy tenancy = new Tenancy(tree, locked, replaced);
        ALL.add(tenancy);
        return tenancy;
    }

    /** Returns its argument, unless that leads into a directory that is no longer the one that was locked. */
    public static Path own(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        for (Tenancy tenancy : ALL) {
            if (absolute.startsWith(tenancy.tree)) {
                tenancy.require();
            }
        }
        return path;
    }

    private void require() throws IOException {
        if (isInPlace()) {
            return;
        }
        if (!Files.isDirectory(locked)) {
            throw new IOException("the data directory " + locked + " is gone");
        }
        String reason = "the data directory " + locked + " was replaced while in use, or has lost its file lock;"
                + " what is there now is untouched, so start the member again to use it";
        replaced.accept(reason);
        throw new IOException(reason);
    }

    /** Whether the path still leads to the directory that was locked. */
    public boolean isInPlace() throws IOException {
        try {
            return Objects.equals(currentKey(), lockKey);
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private @Nullable Object currentKey() throws IOException {
        return Files.readAttributes(locked.resolve("lock"), BasicFileAttributes.class)
                .fileKey();
    }

    @Override
    public void close() {
        ALL.remove(this);
    }
}
