package dev.akkad.tools.file;

import dev.akkad.base.input.FileText;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Writes a file that holds keys or password hashes and is readable only by its owner. It is named {@code NAME.part}
 * until it is complete and synced; a failure or a signal deletes it.
 */
public final class PrivateFile implements Closeable {
    /** Writes of this length are the cheapest, and long enough that waiting for each keeps the disk busy. */
    public static final int BLOCK_BYTES = 4 << 20;

    private static final long SYNC_BYTES = 64 << 20;

    private final Path file;
    private final Path part;
    private final FileChannel channel;
    private final DirectChannel direct;
    private final Thread hook;
    private final String inode;
    private CompletableFuture<Void> sync = CompletableFuture.allOf();
    private long length;
    private long unsyncedBytes;

    public PrivateFile(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) { // the rename would replace a device or a named pipe
            throw new IOException(file + " is not a regular file");
        }
        this.file = file;
        this.part = file.resolveSibling(file.getFileName() + ".part");
        requireAbandoned(part);
        Files.deleteIfExists(part); // it may have another mode, or be a link
        this.hook = new Thread(() -> part.toFile().delete());
        Runtime.getRuntime().addShutdownHook(hook);
        this.channel = create(part);
        this.inode = inode(part);
        boolean unused = isLockedByAnother(channel);
        this.direct = new DirectChannel(part);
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

    /** If this returns false, we hold the lock until the channel is closed. */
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

    /** Creates a file that only its owner can read. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    public void write(ByteBuffer bytes) throws IOException {
        unsyncedBytes += bytes.remaining(); // direct writes too: they stay in the device's cache
        length += direct.write(bytes, length);
        while (bytes.hasRemaining()) {
            length += channel.write(bytes, length);
        }
        // Otherwise the disk would idle until the end, and then write gigabytes.
        if (unsyncedBytes >= SYNC_BYTES && sync.isDone()) {
            unsyncedBytes = 0;
            sync = sync.thenRunAsync(this::force);
        }
    }

    private void force() {
        try {
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Syncs the file and durably renames it to its final name. */
    public void publish() throws IOException {
        try {
            sync.thenRun(this::force).join(); // the kernel reports a failed write to only one sync
        } catch (CompletionException e) {
            throw new IOException(FileText.of(Objects.requireNonNullElse(e.getCause(), e)), e);
        }
        if (!inode(part).equals(inode)) {
            throw new IOException("another process has replaced " + part);
        }
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(file.resolveSibling("."))) {
            directory.force(true);
        } catch (AccessDeniedException e) {
            // The directory is writable but not readable, so it cannot be synced.
        }
    }

    @Override
    public void close() throws IOException {
        try (channel;
                direct) {
            Files.deleteIfExists(part);
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down and the hook is already running.
        }
    }
}
