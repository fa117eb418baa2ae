package dev.akkad.tools.parser;

import dev.akkad.base.input.Typed;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Buffered standard output that prints a string's exact bytes and remembers why a write failed. */
public final class StandardOutput extends PrintStream {
    public static final String FAILED = "cannot write to standard output";

    private static final int BUFFER_BYTES = 1 << 16;

    private final Descriptor descriptor;

    public StandardOutput() {
        this(new Descriptor());
    }

    private StandardOutput(Descriptor descriptor) {
        super(new BufferedOutputStream(descriptor, BUFFER_BYTES), false, StandardCharsets.UTF_8);
        this.descriptor = descriptor;
    }

    @Override
    public void print(@Nullable String text) {
        writeBytes(Typed.bytes(String.valueOf(text)));
    }

    /** The inherited method sends each line break through an encoder and two buffers. */
    @Override
    public void println() {
        write('\n');
    }

    @Override
    public synchronized void println(@Nullable String line) {
        print(line);
        println();
    }

    /** Flushes, and fails if any output was lost: silently, as SIGPIPE would, if the reader has closed the pipe. */
    public static void requireWritten(PrintStream out) throws Failure {
        if (out.checkError()) {
            String reason = out instanceof StandardOutput standard ? ": " + standard.descriptor.failure : "";
            throw reason.contains("Broken pipe")
                    ? Failure.silent(Failure.BROKEN_PIPE)
                    : new Failure(Failure.IO, FAILED + reason);
        }
    }

    private static final class Descriptor extends FileOutputStream {
        private volatile String failure = "";

        Descriptor() {
            super(FileDescriptor.out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Ticker.stop();
            try {
                super.write(bytes, offset, length);
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
                throw e;
            }
        }
    }
}
