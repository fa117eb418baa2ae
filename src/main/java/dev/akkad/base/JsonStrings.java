package dev.akkad.base;

import java.util.HexFormat;

/** Quotes JSON strings. Stored records, the output and the log each escape as their counterpart in etcd does. */
public final class JsonStrings {
    private static final String CONTROLS = "\n\r\t\b\f";
    private static final String LETTERS = "nrtbf";

    private JsonStrings() {}

    /** Escapes only what JSON requires. */
    public static String quote(String text) {
        return escape(text, "", "", false);
    }

    /** Escapes exactly as Go's encoder does, including the characters that are unsafe in HTML and JavaScript. */
    public static String quoteAsGo(String text) {
        return escape(text, CONTROLS, "<>&\u2028\u2029", false);
    }

    /** Also escapes DEL and replaces half a surrogate pair, because a log may quote anything that a client sent. */
    public static String quoteForLog(String text) {
        return escape(text, "\n\r\t", "\u007f", true);
    }

    /**
     * @param byLetter the control characters that are escaped by a letter instead of their number
     * @param byNumber the characters that are escaped although JSON allows them
     */
    private static String escape(String text, String byLetter, String byNumber, boolean replacesUnpaired) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        int at = 0;
        while (at < text.length()) {
            int c = text.codePointAt(at);
            at += Character.charCount(c);
            if (c == '"' || c == '\\') {
                json.append('\\').append((char) c);
            } else if (c < ' ' && byLetter.indexOf(c) >= 0) {
                json.append('\\').append(LETTERS.charAt(CONTROLS.indexOf(c)));
            } else if (c < ' ' || byNumber.indexOf(c) >= 0) {
                json.append("\\u").append(HexFormat.of().toHexDigits((char) c));
            } else if (replacesUnpaired && c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
                json.append("\\ufffd");
            } else {
                json.appendCodePoint(c);
            }
        }
        return json.append('"').toString();
    }
}
