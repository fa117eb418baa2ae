package dev.akkad.tools.session;

import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.file.PrivateFile;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.StandardOutput;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Where {@code snapshot save} writes: a {@link PrivateFile}, or standard output for {@code -}. */
public final class SnapshotTarget implements Closeable {
    private final String name;
    private final Io io;
    private final @Nullable PrivateFile file;
    private long size;

    public SnapshotTarget(String name, Io io) throws Failure, IOException {
        boolean isOutput = name.equals("-") || name.equals("/dev/stdout");
        if (isOutput && io.isTerminal()) {
            throw Failure.arguments("a snapshot is not written to a terminal; redirect standard output");
        }
        this.name = isOutput ? "standard output" : name;
        this.io = io;
        this.file = isOutput ? null : new PrivateFile(TypedPaths.of(name));
    }

    public void write(ByteBuffer bytes) throws IOException {
        size += bytes.remaining();
        if (file != null) {
            file.write(bytes);
            return;
        }
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        io.out().writeBytes(copy);
        try {
            StandardOutput.requireWritten(io.out());
        } catch (Failure e) {
            throw new IOException(e.text().isEmpty() ? StandardOutput.FAILED : e.text(), e);
        }
    }

    /** Writes here, unbuffered. */
    public OutputStream stream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                SnapshotTarget.this.write(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    /** Whether nobody sees what is written before {@link #publish}. */
    public boolean isFile() {
        return file != null;
    }

    public long size() {
        return size;
    }

    /** Completes the snapshot and says so. */
    public void publish() throws IOException {
        if (file != null) {
            file.publish();
        }
        messages().println("Snapshot saved at " + name);
    }

    /** Standard output, unless the snapshot goes there. */
    public PrintStream messages() {
        return file == null ? io.err() : io.out();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
