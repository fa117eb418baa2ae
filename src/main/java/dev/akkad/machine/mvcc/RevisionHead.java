package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.zip.CRC32C;

/**
 * A stored revision without its value: all that the index needs of it, and its checksum.
 *
 * @param withoutValue as {@link KeyValueCodec#withoutValue} leaves it
 * @param checksum CRC-32C of what HashKV reads: the revision by {@link RevisionCodec}, then the whole key-value
 * @param length of what HashKV reads
 */
public record RevisionHead(Revision revision, boolean tombstone, Bytes withoutValue, int checksum, int length) {
    public static RevisionHead of(Revision revision, boolean tombstone, Bytes encodedKeyValue) {
        byte[] key = RevisionCodec.encode(revision, tombstone).unsafeArray();
        CRC32C crc = new CRC32C();
        crc.update(key);
        crc.update(encodedKeyValue.unsafeArray());
        Bytes head = KeyValueCodec.withoutValue(encodedKeyValue);
        return new RevisionHead(revision, tombstone, head, (int) crc.getValue(), key.length + encodedKeyValue.length());
    }

    /** False for a delete, and for the keyless record of a bump. */
    boolean isPut() {
        return !tombstone && !KeyValueCodec.isBlank(withoutValue);
    }
}
