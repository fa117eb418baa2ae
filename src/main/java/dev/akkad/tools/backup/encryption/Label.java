package dev.akkad.tools.backup.encryption;

import com.exceptionfactory.jagged.RecipientStanza;
import dev.akkad.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Bytes in an age file's header that can be read without a key: a stanza of a type that other programs pass over. */
public final class Label implements RecipientStanza {
    private static final String TYPE = "akkad";
    private static final String START = "age-encryption.org/v1\n-> " + TYPE + "\n";

    private final byte[] body;

    Label(byte[] body) {
        this.body = body.clone();
    }

    /** @param start a file's first bytes */
    public static boolean isIn(byte[] start) {
        return Bytes.wrap(start).startsWith(Bytes.utf8(START));
    }

    /** Empty if it is damaged. */
    public static Optional<byte[]> of(byte[] start) {
        String text = new String(start, StandardCharsets.ISO_8859_1);
        int end = text.indexOf("\n-> ", START.length());
        try {
            return end < 0
                    ? Optional.empty()
                    : Optional.of(Base64.getDecoder()
                            .decode(text.substring(START.length(), end).replace("\n", "")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String getType() {
        return TYPE;
    }

    @Override
    public List<String> getArguments() {
        return List.of();
    }

    @Override
    public byte[] getBody() {
        return body.clone();
    }
}
