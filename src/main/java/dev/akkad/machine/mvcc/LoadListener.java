package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;

/**
 * Called for the stored versions while the index is rebuilt, oldest first; the last call for a key wins. A key's first
 * version may be left out if it has no lease, and the calls may begin again from the oldest.
 */
@FunctionalInterface
public interface LoadListener {
    /** @param lease lease attached by the version, 0 = none or deleted */
    void loaded(Bytes key, long lease);
}
