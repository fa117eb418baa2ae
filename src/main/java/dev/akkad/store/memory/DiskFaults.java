package dev.akkad.store.memory;

import java.io.IOException;

/** Fault hooks, called before and after every write. The defaults inject nothing. */
public interface DiskFaults {
    DiskFaults NONE = new DiskFaults() {};

    /** What is written. */
    enum File {
        JOURNAL,
        STORE,
        SNAPSHOT,
        /** A received snapshot replaces the store. */
        ADOPTION
    }

    /**
     * Called before a write.
     *
     * @throws NoSpaceException if the disk is full; nothing is written
     */
    default void begins(File file) throws IOException {}

    /**
     * Called after a write has reached the disk, before it returns.
     *
     * @throws IOException to report a failure although the write is durable
     */
    default void ends(File file) throws IOException {}

    /** Called before the store reads one revision. */
    default void reads() {}

    /** A replay reads this many journal records at once. */
    default void replays(int records) {}
}
