package dev.akkad.store;

import java.io.Closeable;
import java.io.IOException;

/** A store's records at one moment, in the layout and order of {@link StoreFormat}, for one reader. */
interface StoreView extends Closeable {
    StoreFormat.Meta meta();

    /** Moves to the next record; false after the last. */
    boolean next() throws IOException;

    byte[] key();

    byte[] value();

    /** Goes back to before the first record. */
    void rewind() throws IOException;

    /** @param what names the reader in the error message */
    default void requireOpen(String what) throws IOException {}
}
