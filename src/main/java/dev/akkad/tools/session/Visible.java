package dev.akkad.tools.session;

import com.google.protobuf.ByteString;
import java.util.List;

/** Shows stored bytes on a terminal in the page's notation, so that they cannot control it. Pipes get them raw. */
public final class Visible {
    private static final int CONTROL_PICTURES = 0x2400;

    private Visible() {}

    /** @param text as {@link Arguments#text} returns it */
    public static String text(Io io, String text) {
        return io.isTerminal() ? escaped(text, "") : text;
    }

    /** For a report, in which a line break would forge a row: escaped in pipes too. */
    public static String line(String text) {
        return escaped(text, "");
    }

    /** The lines of a value, at least one; tabs stay. */
    public static List<String> lines(Io io, ByteString value) {
        String text = io.isTerminal() ? escaped(Arguments.text(value), "\n\t") : Arguments.text(value);
        return text.isEmpty() ? List.of("") : text.lines().toList();
    }

    private static String escaped(String text, String kept) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> shown.append(kept.indexOf(c) >= 0 ? Character.toString(c) : escaped(c)));
        return shown.toString();
    }

    private static String escaped(int c) {
        if (c < ' ') {
            return Character.toString(CONTROL_PICTURES + c);
        }
        return switch (Character.getType(c)) {
            case Character.SURROGATE -> "\\x" + Integer.toHexString(c & 0xff); // a byte that is not UTF-8
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                String.format("\u27e8U+%04X\u27e9", c);
            default -> Character.toString(c);
        };
    }
}
