package dev.akkad.server.log;

import dev.akkad.server.flags.LogRotation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * A log file, optionally rotated before a line that would make it too long.
 *
 * <p>After a failed write, the next one opens the file again.
 */
final class LogFile extends OutputStream {

    private final Path file;
    private final @Nullable Rotator rotator;
    private @Nullable OutputStream out;
    private long length;

    private LogFile(Path file, @Nullable LogRotation rotation, Clock clock) {
        this.file = file.toAbsolutePath();
        this.rotator = rotation == null ? null : new Rotator(this.file, rotation, clock);
    }

    /** @throws IOException when the file cannot be opened or made */
    static LogFile open(Path file, @Nullable LogRotation rotation, Clock clock) throws IOException {
        LogFile opened = new LogFile(file, rotation, clock);
        opened.reopen();
        return opened;
    }

    private OutputStream reopen() throws IOException {
        if (rotator != null && file.getParent() != null) {
            Files.createDirectories(file.getParent());
        }
        OutputStream opened = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        length = Files.size(file);
        out = opened;
        return opened;
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] line, int offset, int count) throws IOException {
        try {
            if (rotator != null && rotator.isDue(length, count)) {
                closeQuietly();
                rotator.rotate();
            }
            OutputStream open = out == null ? reopen() : out;
            open.write(line, offset, count);
            length += count;
        } catch (IOException e) {
            closeQuietly();
            throw e;
        }
    }

    private void closeQuietly() {
        OutputStream open = out;
        out = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // Nothing is buffered, so nothing is lost.
            }
        }
    }

    @Override
    public synchronized void close() {
        closeQuietly();
    }
}
