package dev.akkad.tools.backup.encryption;

import com.exceptionfactory.jagged.FileKey;
import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.framework.format.StandardPayloadKeyReader;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.SecretKey;

/** The private keys with which files are decrypted. Thread-safe. */
public final class Identities {
    public static final Identities NONE = new Identities(List.of());

    /** Above the header of a file with the most recipients. */
    private static final int HEADER_BYTES_MAX = 1 << 13;

    /** The file is for other identities. */
    public static final class LockedException extends GeneralSecurityException {
        private static final long serialVersionUID = 1L;

        LockedException(String message, Exception cause) {
            super(message, cause);
        }
    }

    private final List<String> keys;

    private Identities(List<String> keys) {
        this.keys = keys;
    }

    /** Files as {@code age-keygen} writes them: one key on each line that is not empty or a comment. */
    public static Identities in(List<Path> files) throws IOException {
        List<String> keys = new ArrayList<>();
        for (Path file : files) {
            List<String> lines = Recipients.linesOf(file);
            if (lines.isEmpty() || !lines.stream().allMatch(Identities::isValid)) {
                throw new IOException(
                        file + " is not an identity file of age-keygen, whose keys begin with AGE-SECRET-KEY-1");
            }
            keys.addAll(lines);
        }
        return keys.isEmpty() ? NONE : new Identities(keys);
    }

    /** @param file the private key, as {@code age-keygen} writes it */
    public record Generated(String recipient, String file) {}

    public static Generated generate() throws IOException {
        try {
            KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
            String recipient = pair.getPublic().toString();
            return new Generated(recipient, "# public key: " + recipient + "\n" + pair.getPrivate() + "\n");
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot generate a key: " + e, e);
        }
    }

    /** Writes a new file, and returns its recipient. */
    public static String generate(Path file) throws IOException {
        Generated key = generate();
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, key.file(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        return key.recipient();
    }

    private static boolean isValid(String key) {
        try {
            var unused = X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key);
            return true;
        } catch (GeneralSecurityException | RuntimeException e) {
            return false;
        }
    }

    /**
     * The stream throws a {@link java.util.zip.ZipException} where the file is damaged.
     *
     * @throws GeneralSecurityException unless it is a {@link LockedException}, the header is damaged
     */
    public InputStream decrypt(InputStream in) throws IOException, GeneralSecurityException {
        ByteBuffer start = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES_MAX));
        AtomicBoolean fits = new AtomicBoolean(true); // the library hides why a reader failed
        SecretKey key;
        try {
            key = new StandardPayloadKeyReader().getPayloadKey(start, List.of(stanzas -> fileKey(stanzas, fits)));
        } catch (IOException | GeneralSecurityException | RuntimeException e) { // it reads only from memory
            if (!fits.get()) {
                throw new LockedException(
                        keys.isEmpty() ? "pass its private key with --identity" : "no key of --identity fits", e);
            }
            throw new GeneralSecurityException("its age header is wrong", e);
        }
        return new Prefetch(new Payload(
                key,
                new SequenceInputStream(
                        new ByteArrayInputStream(start.array(), start.position(), start.remaining()), in)));
    }

    private FileKey fileKey(Iterable<RecipientStanza> stanzas, AtomicBoolean fits) throws GeneralSecurityException {
        GeneralSecurityException none = new GeneralSecurityException("no identity fits");
        for (String key : keys) {
            RecipientStanzaReader reader = X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key);
            try {
                return reader.getFileKey(stanzas);
            } catch (GeneralSecurityException e) {
                none.addSuppressed(e);
            }
        }
        fits.set(false);
        throw none;
    }
}
