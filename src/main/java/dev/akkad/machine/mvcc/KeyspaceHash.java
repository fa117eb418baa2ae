package dev.akkad.machine.mvcc;

/**
 * The result of HashKV. Equal on members with the same history, however far each has got with deleting compacted
 * revisions.
 *
 * @param hash CRC-32C as an unsigned value in an int
 * @param compactRevision the compact revision when the hash was computed
 * @param revision the last revision included
 */
public record KeyspaceHash(int hash, long compactRevision, long revision) {}
