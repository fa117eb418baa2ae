package dev.akkad.store;

import dev.akkad.store.level.Checksums;
import java.io.OutputStream;
import java.security.MessageDigest;

/** Hashes what is written to it, for gigabytes. */
public final class Sha256Stream extends OutputStream {
    /** The JVM uses its multi-block intrinsic only after thousands of calls, however long each is. */
    private static final int UPDATE_BYTES = 2048;

    private final MessageDigest sha = Checksums.sha256();

    @Override
    public void write(int value) {
        sha.update((byte) value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; done += UPDATE_BYTES) {
            sha.update(bytes, offset + done, Math.min(UPDATE_BYTES, length - done));
        }
    }

    /** Returns the hash, and begins another. */
    public byte[] digest() {
        return sha.digest();
    }
}
