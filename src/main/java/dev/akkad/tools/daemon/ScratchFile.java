package dev.akkad.tools.daemon;

import dev.akkad.base.input.FileText;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A temporary file that is unlinked at once, so that not even a kill leaves secrets behind. */
public final class ScratchFile implements Closeable {
    public static final int BUFFER_BYTES = 1 << 18;

    private final Path directory;
    private final FileChannel channel;
    private final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new Appender(), BUFFER_BYTES));

    public ScratchFile(Path directory) throws IOException {
        this.directory = directory;
        try {
            Path file = Files.createTempFile(directory, "akkad-", "");
            this.channel = FileChannel.open(
                    file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw unwritable(directory, e);
        }
    }

    /** Appends. */
    public DataOutputStream out() {
        return out;
    }

    /** Reads from the start, and invalidates earlier readers. Not to be closed. */
    public DataInputStream in() throws IOException {
        return new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(channel().position(0)), BUFFER_BYTES));
    }

    public FileChannel channel() throws IOException {
        out.flush();
        return channel;
    }

    static IOException unwritable(Path directory, IOException e) {
        return new IOException("cannot write a temporary file in " + directory + " (--work-dir): " + FileText.of(e), e);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private final class Appender extends OutputStream {
        private long end;

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                for (ByteBuffer left = ByteBuffer.wrap(bytes, offset, length); left.hasRemaining(); ) {
                    end += channel.write(left, end);
                }
            } catch (IOException e) {
                throw unwritable(directory, e);
            }
        }
    }
}
