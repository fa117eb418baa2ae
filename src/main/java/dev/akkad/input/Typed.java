package dev.akkad.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Arguments and variables with every byte as it was typed; the JDK replaces what the locale cannot spell. They are read
 * as UTF-8, and a byte that is none becomes a lone surrogate, U+DC80 to U+DCFF, which no real text holds.
 */
public final class Typed {
    private static final int ESCAPE = 0xdc00;

    private Typed() {}

    public static String text(byte[] bytes) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE | in.get() & 0xff));
        }
        return out.flip().toString();
    }

    /** Of text that was read with one character for each byte. */
    public static String ofLatin1(String bytes) {
        return text(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    public static byte[] bytes(String text) {
        if (isText(text)) {
            return text.getBytes(UTF_8);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        text.codePoints()
                .forEach(c -> out.writeBytes(
                        isEscape(c)
                                ? new byte[] {(byte) c}
                                : Character.toString(c).getBytes(UTF_8)));
        return out.toByteArray();
    }

    /** Whether it was valid UTF-8. */
    public static boolean isText(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (isEscape(text.codePointAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** @throws IllegalArgumentException if it was not */
    public static String name(String text) {
        if (!isText(text)) {
            throw new IllegalArgumentException("the name " + GoText.quote(text) + " is not valid UTF-8");
        }
        return text;
    }

    /** Whether the JDK hands it to the system unchanged. */
    public static boolean isSpelled(String text) {
        return isAscii(text) || isText(text) && "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    }

    private static boolean isEscape(int c) {
        return (c & ~0xff) == ESCAPE;
    }

    private static boolean isAscii(String text) {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(text);
    }

    /** Those of this process, which its main method was given. */
    public static List<String> arguments(String[] given) {
        List<String> line = isAscii(String.join("", given)) ? List.of() : ofProcess("cmdline");
        List<String> typed = line.subList(Math.max(0, line.size() - given.length), line.size());
        // They are others if Java took them from a file.
        return !typed.isEmpty() && outline(typed).equals(outline(List.of(given))) ? typed : List.of(given);
    }

    private static String outline(List<String> words) {
        return String.join("\0", words).replaceAll("\\P{ASCII}", "");
    }

    /** That of this process. */
    public static Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>(System.getenv());
        if (!isAscii(String.join("", variables.values()))) {
            for (String variable : ofProcess("environ")) {
                int equals = variable.indexOf('=');
                variables.replace(variable.substring(0, Math.max(0, equals)), variable.substring(equals + 1));
            }
        }
        return variables;
    }

    /** None where the system does not tell. */
    private static List<String> ofProcess(String file) {
        try {
            List<String> words = List.of(
                    text(Files.readAllBytes(Path.of("/proc/self", file))).split("\0", -1));
            return words.subList(0, words.size() - 1);
        } catch (IOException e) {
            return List.of();
        }
    }
}
