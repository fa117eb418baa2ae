package dev.akkad.ctl.cli;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * A file of keys or password hashes in the making, readable by its owner alone. It is {@code NAME.part} until it is
 * whole and on disk; a failure or a signal leaves nothing.
 */
public final class PrivateFile implements Closeable {
    private final Path file;
    private final Path part;
    private final FileChannel channel;
    private final Thread hook;
    private final String inode;

    public PrivateFile(Path file) throws IOException {
        this.file = file;
        this.part = file.resolveSibling(file.getFileName() + ".part");
        requireAbandoned(part);
        Files.deleteIfExists(part); // it may have another mode, or be a link
        this.hook = new Thread(() -> part.toFile().delete());
        Runtime.getRuntime().addShutdownHook(hook);
        this.channel = create(part);
        this.inode = inode(part);
        boolean unused = isLockedByAnother(channel);
    }

    private static void requireAbandoned(Path part) throws IOException {
        if (Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(part)) {
            try (FileChannel left = FileChannel.open(part, StandardOpenOption.WRITE)) {
                if (isLockedByAnother(left)) {
                    throw new IOException("another process is writing " + part);
                }
            }
        }
    }

    /** If not, the lock is ours until the channel closes. */
    private static boolean isLockedByAnother(FileChannel channel) {
        try {
            return channel.tryLock() == null;
        } catch (IOException e) {
            return false; // a file system without locks; publish() still notices
        }
    }

    private static String inode(Path file) throws IOException {
        return String.valueOf(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }

    /** Makes a new file that only its owner can read. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    public void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    public long size() throws IOException {
        return channel.size();
    }

    /** Gives it its name, for good. */
    public void publish() throws IOException {
        channel.force(true);
        if (!inode(part).equals(inode)) {
            throw new IOException("another process has replaced " + part);
        }
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(file.resolveSibling("."))) {
            directory.force(true);
        } catch (AccessDeniedException e) {
            // A drop box, which may be written to and not read.
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(part);
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The hook runs already.
        }
    }
}
