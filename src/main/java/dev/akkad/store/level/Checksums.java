package dev.akkad.store.level;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;

/** The CRC32C of the store's files, and the SHA-256 of snapshots and all else. */
public final class Checksums {
    private Checksums() {}

    public static int crc32c(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    /** Fills the last four bytes of a record with the checksum of those before. */
    public static byte[] sealed(byte[] record) {
        int end = record.length - Integer.BYTES;
        ByteBuffer.wrap(record).putInt(end, crc32c(record, 0, end));
        return record;
    }

    /** Whether a record has this length, and is as {@link #sealed} left it. */
    public static boolean isIntact(byte[] record, int length) {
        int end = length - Integer.BYTES;
        return record.length == length && ByteBuffer.wrap(record).getInt(end) == crc32c(record, 0, end);
    }

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }
}
