package dev.akkad.store.records;

import java.io.Closeable;
import java.io.IOException;

/** A store's records at one moment, in the layout and order of {@link StoreFormat}, for one reader. */
public interface StoreView extends Closeable {
    StoreFormat.Meta meta();

    /** Moves to the next record; false after the last. */
    boolean next() throws IOException;

    byte[] key();

    byte[] value();

    /**
     * Like {@link #next}, for a pass that needs of a revision's value only the {@link #valueLength}. A {@link #rewind}
     * must lie between the two kinds of call.
     */
    default boolean nextLength() throws IOException {
        return next();
    }

    default int valueLength() {
        return value().length;
    }

    /** What the view keeps on the heap beyond the store's own. */
    default long heapBytes() {
        return 0;
    }

    /** Goes back to before the first record. */
    void rewind() throws IOException;

    /** @param what names the reader in the error message */
    default void requireOpen(String what) throws IOException {}
}
