package dev.akkad.base;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Text as editors and shells save it: UTF-8 with a byte order mark or without, or UTF-16 with one. */
public final class TextFiles {
    /** The byte order mark, once it is decoded. */
    private static final String MARK = "\uFEFF";

    private TextFiles() {}

    /** Detects the charset from the first two bytes. */
    public static Charset charset(byte[] start) {
        boolean isWide = start.length >= 2 && (start[0] == -1 && start[1] == -2 || start[0] == -2 && start[1] == -1);
        return isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    public static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    public static String decode(byte[] file) {
        return withoutMark(new String(file, charset(file)));
    }
}
