package dev.akkad.store.level;

import static dev.akkad.store.level.Tenancy.own;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** File operations with the permissions and syncs that the store needs. */
public final class Directories {
    private Directories() {}

    /** Creates a directory that only its owner can enter; one that exists is left as it is. */
    public static void createPrivate(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = own(directory).getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectory(directory);
        }
        if (parent != null) {
            sync(parent);
        }
    }

    /** Forces a directory's entries, or a file's bytes, to disk. */
    public static void sync(Path path) throws IOException {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix") && Files.isDirectory(path)) {
            return; // Windows cannot open a directory
        }
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Forces the entry that names {@code path}, in case a process that was killed has created it. */
    public static void syncName(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null && Files.isWritable(parent) && Files.isReadable(parent)) {
            sync(parent);
        }
    }

    /** Forces every file of a flat directory, then the directory. */
    public static void syncAll(Path directory) throws IOException {
        for (Path file : list(directory, Files::isRegularFile)) {
            sync(file);
        }
        sync(directory);
    }

    /** Renames atomically, and syncs the target's directory. */
    public static void rename(Path from, Path to) throws IOException {
        Files.move(own(from), own(to), StandardCopyOption.ATOMIC_MOVE);
        Path parent = to.toAbsolutePath().getParent();
        if (parent != null) {
            sync(parent);
        }
    }

    /** Writes a small file such that after a crash it holds the old or the new bytes. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".tmp");
        Files.write(own(fresh), bytes);
        sync(fresh);
        rename(fresh, file);
    }

    public static List<Path> list(Path directory) throws IOException {
        return list(directory, entry -> true);
    }

    /** The wanted entries, sorted. */
    public static List<Path> list(Path directory, Predicate<Path> isWanted) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(isWanted).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The entries whose whole names match a regular expression. */
    public static List<Path> named(Path directory, String pattern) throws IOException {
        return list(directory, entry -> entry.getFileName().toString().matches(pattern));
    }

    /** Bytes of the files of a flat directory. */
    public static long bytes(Path directory) throws IOException {
        long sum = 0;
        for (Path file : list(directory)) {
            sum += Files.size(file);
        }
        return sum;
    }

    public static void delete(Path root) throws IOException {
        if (!Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> walk = Files.walk(root)) {
            all = walk.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        for (Path path : all) {
            Files.deleteIfExists(own(path));
        }
    }
}
