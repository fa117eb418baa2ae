package dev.akkad.api.audit;

import dev.akkad.base.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Keys and names as the audit log writes them. The text is safe on a terminal, and gives the bytes back: all but
 * printable ASCII, letters and digits is {@code \xNN}, and so are the backslash and the quote.
 */
final class AuditText {
    static final int BYTES_MAX = 256;
    /** Ends a text that was cut. */
    static final String CUT = "\u2026";

    private AuditText() {}

    /** Appends the inside of a JSON string. */
    static void append(StringBuilder json, String text) {
        int plain = 0;
        while (plain < text.length() && isPlain(text.charAt(plain))) {
            plain++;
        }
        if (plain == text.length() && plain <= BYTES_MAX) {
            json.append(text);
        } else {
            append(json, Bytes.utf8(text));
        }
    }

    /** Copies plain runs whole: appending byte by byte would double the audit log's time. */
    static void append(StringBuilder json, Bytes bytes) {
        byte[] array = bytes.unsafeBacking();
        int end = Math.min(bytes.length(), BYTES_MAX);
        int at = 0;
        while (at < end) {
            int from = at;
            while (at < end && isPlain(array[bytes.offset() + at])) {
                at++;
            }
            json.append(new String(array, bytes.offset() + from, at - from, StandardCharsets.ISO_8859_1));
            if (at < end) {
                at += appendOther(json, bytes.slice(at, Math.min(end, at + 4)));
            }
        }
        if (end < bytes.length()) {
            json.append(CUT);
        }
    }

    private static boolean isPlain(int c) {
        return c >= ' ' && c < 0x7f && c != '"' && c != '\\';
    }

    /** Returns how many of the bytes it took. */
    private static int appendOther(StringBuilder json, Bytes bytes) {
        int first = bytes.utf8().codePointAt(0);
        if (Character.isLetterOrDigit(first)) {
            json.appendCodePoint(first);
            return Bytes.utf8(Character.toString(first)).length();
        }
        json.append("\\\\x").append(HexFormat.of().toHexDigits((byte) bytes.at(0)));
        return 1;
    }

    /**
     * The bytes of a parsed JSON string, as far as they were written.
     *
     * @throws IllegalArgumentException if an escape is damaged
     */
    static Bytes decode(String text) {
        byte[] written = text.replace(CUT, "").getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int at = 0;
        while (at < written.length) {
            boolean isEscape = written[at] == '\\' && at + 4 <= written.length;
            bytes.write(
                    isEscape
                            ? HexFormat.fromHexDigit(written[at + 2]) << 4 | HexFormat.fromHexDigit(written[at + 3])
                            : written[at]);
            at += isEscape ? 4 : 1;
        }
        return Bytes.wrap(bytes.toByteArray());
    }
}
