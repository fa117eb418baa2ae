package dev.akkad.api.audit;

import java.io.IOException;
import java.io.InputStream;

/** Where the lines are kept. One thread writes while another may read. */
public interface AuditStorage extends AutoCloseable {
    /** Appends whole lines; after a failure, none of them. */
    void append(byte[] lines) throws IOException;

    /** Makes what was appended durable. */
    void sync() throws IOException;

    /**
     * Passes each file to {@code reader}, the newest first.
     *
     * @throws IOException also if the lines cannot be read back, as from a pipe
     */
    void read(FileReader reader) throws IOException;

    @Override
    void close();

    @FunctionalInterface
    interface FileReader {
        /** Returns whether it wants the next file. */
        boolean read(InputStream file) throws IOException;
    }
}
