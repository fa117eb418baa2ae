package dev.akkad.store;

/** Receives progress while a snapshot file is read. Called often, on the reading thread. */
@FunctionalInterface
public interface ReadProgress {
    /** Ignores all progress. */
    ReadProgress NONE = (phase, doneBytes, totalBytes) -> {};

    /** A snapshot is read more than once. */
    enum Phase {
        /** Its hash is computed. */
        VERIFYING,
        /** Its records are copied. */
        COPYING
    }

    /** @param totalBytes of the file; the last call of a phase passes it as {@code doneBytes} too */
    void at(Phase phase, long doneBytes, long totalBytes);
}
