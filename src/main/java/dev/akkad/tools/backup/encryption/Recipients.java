package dev.akkad.tools.backup.encryption;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import dev.akkad.base.Checks;
import dev.akkad.base.TextFiles;
import dev.akkad.store.level.Checksums;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The public keys to which files are encrypted. Thread-safe. */
public final class Recipients {
    public static final Recipients NONE = new Recipients(List.of());

    /** Their fingerprints must fit into the part of a header that a listing reads. */
    private static final int COUNT_MAX = 16;

    private static final int ABBREVIATION_LENGTH = 12;
    private static final int FILE_BYTES_MAX = 1 << 20;

    private final List<String> keys;

    private Recipients(List<String> keys) {
        this.keys = keys;
    }

    /** @throws IllegalArgumentException without repeating the text, which may be a private key */
    public static Recipients of(List<String> texts) {
        List<String> keys =
                texts.stream().map(String::strip).distinct().sorted().toList();
        Checks.require(keys.size() <= COUNT_MAX, "there may be at most %d recipients", COUNT_MAX);
        for (String key : keys) {
            Checks.require(
                    !key.startsWith("AGE-SECRET-KEY-"), "that is a private key; age-keygen -y prints its recipient");
            Checks.require(isValid(key), "expected a recipient as age-keygen prints it: age1 and 58 more characters");
        }
        return new Recipients(keys);
    }

    /** The texts in a file as {@code age -R} reads it: one on each line that is not empty or a comment. */
    public static List<String> linesOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return TextFiles.decode(in.readNBytes(FILE_BYTES_MAX))
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    /** Enough for an operator to recognize each. */
    public List<String> abbreviations() {
        return keys.stream().map(key -> key.substring(0, ABBREVIATION_LENGTH)).toList();
    }

    private static boolean isValid(String key) {
        try {
            var unused = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key);
            return true;
        } catch (GeneralSecurityException | RuntimeException e) {
            return false;
        }
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Stands for this set; 0 for the empty one. */
    public long id() {
        return keys.isEmpty()
                ? 0
                : ByteBuffer.wrap(
                                Checksums.sha256().digest(String.join(",", keys).getBytes(StandardCharsets.UTF_8)))
                        .getLong();
    }

    /**
     * One for each recipient. The storage does not have the recipients, so whoever reads only that cannot test a guess
     * of the content against them.
     */
    public List<Long> fingerprints(byte[] digest) {
        try {
            List<Long> fingerprints = new ArrayList<>();
            Mac mac = Mac.getInstance("HmacSHA256");
            for (String key : keys) {
                mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
                fingerprints.add(ByteBuffer.wrap(mac.doFinal(digest)).getLong());
            }
            return fingerprints;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC-SHA-256", e);
        }
    }

    /** Closing the returned stream completes the file, and leaves {@code out} open. See {@link Label}. */
    public OutputStream encrypt(OutputStream out, byte[] label) throws IOException {
        try {
            List<RecipientStanzaWriter> stanzas = new ArrayList<>(List.of(fileKey -> List.of(new Label(label))));
            for (String key : keys) {
                stanzas.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(key));
            }
            return Channels.newOutputStream(
                    new StandardEncryptingChannelFactory(ChaCha.PROVIDER).newEncryptingChannel(new Sink(out), stanzas));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt: " + e, e);
        }
    }

    /** The JDK's adapter would close the stream, and write 8 KiB at a time. */
    private record Sink(OutputStream out) implements WritableByteChannel {
        @Override
        public int write(ByteBuffer bytes) throws IOException {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            out.write(copy);
            return copy.length;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
