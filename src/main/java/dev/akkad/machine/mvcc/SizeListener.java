package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.function.IntSupplier;

/** Follows the sizes of the stored puts, on the writer's thread. A size is that of the whole record. */
public interface SizeListener {
    /** Listens to nothing. */
    SizeListener NONE = new SizeListener() {};

    /** A key was put or deleted. Its live version had one size and now has the other; 0 means that there is none. */
    default void onChanged(Bytes key, int beforeBytes, int afterBytes) {}

    /** A compaction is about to remove one of the key's puts. Asking for its size costs a search. */
    default void onRemoved(Bytes key, IntSupplier bytes) {}
}
