package dev.akkad.server.log;

import dev.akkad.api.audit.AuditStorage;
import dev.akkad.server.flags.LogRotation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The files of the audit log, which only their owner may read. The newest is opened anew for each batch, so other
 * programs may move or delete it. A device or a pipe is only written to.
 */
public final class AuditFile implements AuditStorage {
    private final Path file;
    /** Null for a device or a pipe. */
    private final @Nullable Rotator rotator;

    private @Nullable FileChannel channel;

    private AuditFile(Path file, @Nullable Rotator rotator) {
        this.file = file;
        this.rotator = rotator;
    }

    public static AuditFile open(Path given, LogRotation rotation) throws IOException {
        if (isStream(given)) {
            given.getFileSystem().provider().checkAccess(given, AccessMode.WRITE);
            return new AuditFile(given, null); // opening a pipe waits for its reader
        }
        Path file = Files.exists(given) ? given.toRealPath() : given.toAbsolutePath();
        AuditFile opened = new AuditFile(file, new Rotator(file, rotation, Clock.systemUTC()));
        opened.channel();
        opened.close();
        return opened;
    }

    /** Whether it is a device, a pipe, or a descriptor such as {@code /dev/stdout}, wherever that leads. */
    public static boolean isStream(Path file) {
        return file.toString().matches("/dev/(stdout|stderr|fd/\\d+)|/proc/\\w+/fd/\\d+")
                || Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
    }

    private FileChannel channel() throws IOException {
        if (channel == null) {
            if (rotator != null && !Files.exists(file)) {
                create();
            }
            channel = FileChannel.open(file, StandardOpenOption.APPEND);
        }
        return channel;
    }

    private void create() throws IOException {
        Path directory = file.getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }

    @Override
    public void append(byte[] lines) throws IOException {
        try {
            if (rotator == null) {
                write(lines);
            } else {
                appendToFile(rotator, lines);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void appendToFile(Rotator by, byte[] lines) throws IOException {
        if (channel == null && endsInsideALine()) {
            write(new byte[] {'\n'});
        }
        if (by.isDue(channel().size(), lines.length)) {
            sync();
            by.rotate();
        }
        long size = channel().size();
        try {
            write(lines);
        } catch (IOException e) {
            channel().truncate(size); // a full disk takes a part
            throw e;
        }
    }

    /** As after a crash. */
    private boolean endsInsideALine() throws IOException {
        long size = channel().size();
        try (FileChannel in = FileChannel.open(file)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return size > 0 && in.read(last, size - 1) == 1 && last.get(0) != '\n';
        }
    }

    private void write(byte[] bytes) throws IOException {
        for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
            channel().write(rest);
        }
    }

    @Override
    public void sync() throws IOException {
        if (rotator != null && channel != null) {
            try {
                channel.force(false);
            } finally {
                close();
            }
        }
    }

    @Override
    public void read(FileReader reader) throws IOException {
        if (rotator == null) {
            throw new IOException(file + " is not a regular file");
        }
        if (read(file, reader)) {
            for (Path backup : rotator.backupFiles()) {
                if (!read(backup, reader)) {
                    return;
                }
            }
        }
    }

    private static boolean read(Path path, FileReader reader) throws IOException {
        try (InputStream in = Rotator.open(path)) {
            return reader.read(in);
        } catch (NoSuchFileException rotatedMeanwhile) {
            return true;
        }
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // Nothing is buffered, so nothing is lost.
        }
        channel = null;
    }
}
