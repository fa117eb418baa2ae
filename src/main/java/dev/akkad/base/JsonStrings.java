package dev.akkad.base;

import java.util.HexFormat;

/** Quotes JSON strings. Our own code because the core and {@code akkadctl} load no JSON library for it. */
public final class JsonStrings {
    private JsonStrings() {}

    /** Escapes only what JSON requires. */
    public static String quote(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            append(json, text.charAt(i));
        }
        return json.append('"').toString();
    }

    /** Escapes exactly as Go's encoder does, including the characters that are unsafe in HTML and JavaScript. */
    public static String quoteAsGo(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                case '\b' -> json.append("\\b");
                case '\f' -> json.append("\\f");
                case '<', '>', '&', '\u2028', '\u2029' -> appendEscaped(json, c);
                default -> append(json, c);
            }
        }
        return json.append('"').toString();
    }

    private static void append(StringBuilder json, char c) {
        if (c == '"' || c == '\\') {
            json.append('\\').append(c);
        } else if (c < ' ') {
            appendEscaped(json, c);
        } else {
            json.append(c);
        }
    }

    private static void appendEscaped(StringBuilder json, char c) {
        json.append("\\u").append(HexFormat.of().toHexDigits(c));
    }
}
