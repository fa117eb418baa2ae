package dev.akkad.store.level;

import java.io.Closeable;
import java.io.IOException;

/** Iterates forward over a database: {@link #next}, then {@link #key} and {@link #value}. */
public interface LevelCursor extends Closeable {
    /** Repositions: {@link #next} moves to the first record at or after {@code from}. */
    void seek(byte[] from) throws IOException;

    /** A block that cannot be read is an {@link IOException}, never an early end. */
    boolean next() throws IOException;

    byte[] key();

    byte[] value();
}
