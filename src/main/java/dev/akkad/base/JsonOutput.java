package dev.akkad.base;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes JSON with Jackson's generator. Stored records, the output and the log each escape as they do in etcd. */
public enum JsonOutput {
    /** Escapes only what JSON requires. */
    PLAIN(""),

    /** Escapes exactly as Go's encoder does, including the characters that are unsafe in HTML and JavaScript. */
    GO("<>&\u2028\u2029"),

    /** Escapes as etcd's logger does, and DEL too, because a log may quote anything that a client sent. */
    LOG("\b\f\u007f");

    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    @FunctionalInterface
    public interface Content {
        void writeTo(JsonGenerator json) throws IOException;
    }

    @SuppressWarnings("ImmutableEnumChecker") // Nothing configures it again.
    private final JsonFactory factory;

    JsonOutput(String escapedByNumber) {
        factory = new JsonFactoryBuilder()
                .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                .characterEscapes(new Escapes(escapedByNumber))
                .build();
    }

    public String write(Content content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = factory.createGenerator(text)) {
            content.writeTo(json);
        } catch (IOException e) {
            throw new IllegalStateException("cannot write JSON", e);
        }
        // No encoder of UTF-8 takes half a surrogate pair.
        return this == LOG ? LONE_SURROGATE.matcher(text.toString()).replaceAll("\\\\ufffd") : text.toString();
    }

    public String quote(String text) {
        return write(json -> json.writeString(text));
    }

    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        private final int[] ascii = standardAsciiEscapesForJSON();
        private final String byNumber;

        Escapes(String byNumber) {
            this.byNumber = byNumber;
            byNumber.chars().filter(c -> c < ascii.length).forEach(c -> ascii[c] = ESCAPE_STANDARD);
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        /** Jackson asks this for each character beyond ASCII. */
        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            return byNumber.indexOf(c) < 0
                    ? null
                    : new SerializedString("\\u" + HexFormat.of().toHexDigits((char) c));
        }
    }
}
