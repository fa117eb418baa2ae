package dev.akkad.mvcc;

import dev.akkad.base.Bytes;

/** Called for every stored version while the index is rebuilt, oldest first; the last call for a key wins. */
@FunctionalInterface
public interface LoadListener {
    /** @param lease lease attached by the version, 0 = none or deleted */
    void loaded(Bytes key, long lease);
}
