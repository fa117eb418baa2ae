package dev.akkad.mvcc;

/**
 * All that the hashes need of a stored revision.
 *
 * @param checksum CRC-32C of what HashKV reads: the revision by {@link RevisionCodec}, then the whole key-value
 * @param length of what HashKV reads
 */
public record RevisionChecksum(Revision revision, boolean tombstone, int checksum, int length) {
    public static RevisionChecksum of(RevisionHead head) {
        return new RevisionChecksum(head.revision(), head.tombstone(), head.checksum(), head.length());
    }
}
