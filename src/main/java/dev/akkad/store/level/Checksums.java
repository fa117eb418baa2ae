package dev.akkad.store.level;

import java.util.zip.CRC32C;

/** The CRC32C of the store's files. */
public final class Checksums {
    private Checksums() {}

    public static int crc32c(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
