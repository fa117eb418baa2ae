package dev.akkad.tools.backup.encryption;

import com.exceptionfactory.jagged.framework.crypto.PayloadIvParameterSpec;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.util.zip.ZipException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;

/**
 * Decrypts the chunks of an age file. Jagged's own channel hands the cipher buffers that Conscrypt copies byte by byte,
 * which takes eight times as long as decrypting arrays.
 */
final class Payload extends InputStream {
    private static final int CHUNK_BYTES = 1 << 16;
    private static final int TAG_BYTES = 16;

    private final SecretKey key;
    private final InputStream in;
    private final Cipher cipher = ChaCha.create();
    private final PayloadIvParameterSpec nonce = new PayloadIvParameterSpec();

    /** With the first byte of the next chunk, which shows that this one is not the last. */
    private final byte[] sealed = new byte[CHUNK_BYTES + TAG_BYTES + 1];

    private final byte[] plain = new byte[CHUNK_BYTES];
    private int carried;
    private int position;
    private int limit;
    private boolean isLast;

    Payload(SecretKey key, InputStream in) throws GeneralSecurityException {
        this.key = key;
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (position == limit && length > 0) {
            if (isLast) {
                return -1;
            }
            openNext();
        }
        int count = Math.min(length, limit - position);
        System.arraycopy(plain, position, bytes, offset, count);
        position += count;
        return count;
    }

    /**
     * The last chunk is sealed as such, so a file that was cut at the end of a chunk fails too. Only the first chunk
     * may be empty.
     */
    private void openNext() throws IOException {
        int length = carried + in.readNBytes(sealed, carried, sealed.length - carried);
        boolean isEnd = length < sealed.length;
        if (isEnd) {
            nonce.setLastChunkFlag();
        }
        if (length < TAG_BYTES || length == TAG_BYTES && carried > 0) {
            throw new EOFException();
        }
        try {
            cipher.init(Cipher.DECRYPT_MODE, key, nonce);
            limit = cipher.doFinal(sealed, 0, isEnd ? length : length - 1, plain, 0);
        } catch (GeneralSecurityException e) {
            throw (ZipException) new ZipException("it fails age's authentication").initCause(e);
        }
        nonce.incrementInitializationVector();
        position = 0;
        isLast = isEnd;
        sealed[0] = sealed[sealed.length - 1];
        carried = 1;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
