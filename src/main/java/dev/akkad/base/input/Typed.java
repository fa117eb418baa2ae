package dev.akkad.base.input;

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
 * Command-line arguments and environment variables with every byte preserved; the JDK replaces bytes that the locale
 * cannot decode. They are decoded as UTF-8, and each invalid byte becomes a lone surrogate, U+DC80 to U+DCFF, which
 * valid text never contains.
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

    /** Decodes a string that holds one byte per character. */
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

    /** Whether the original bytes were valid UTF-8. */
    public static boolean isText(String text) {
        // All output passes through here, so this reads chars, which is quicker than decoding code points.
        for (int i = 0; i < text.length(); i++) {
            if (isEscape(text.charAt(i)) && (i == 0 || !Character.isHighSurrogate(text.charAt(i - 1)))) {
                return false;
            }
        }
        return true;
    }

    /** @throws IllegalArgumentException if the original bytes were not valid UTF-8 */
    public static String name(String text) {
        if (!isText(text)) {
            throw new IllegalArgumentException("the name " + GoText.quote(text) + " is not valid UTF-8");
        }
        return text;
    }

    /** Whether the JDK passes this text to the operating system unchanged. */
    public static boolean isSpelled(String text) {
        return isAscii(text) || isText(text) && "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    }

    /** Whether this stands for a byte that is no UTF-8, and so has that byte in its lowest eight bits. */
    static boolean isEscape(int c) {
        return (c & ~0xff) == ESCAPE;
    }

    private static boolean isAscii(String text) {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(text);
    }

    /** The exact bytes of the arguments that {@code main} received. */
    public static List<String> arguments(String[] given) {
        List<String> line = isAscii(String.join("", given)) ? List.of() : ofProcess("cmdline");
        List<String> typed = line.subList(Math.max(0, line.size() - given.length), line.size());
        // The two differ if Java read the arguments from an @file.
        return !typed.isEmpty() && outline(typed).equals(outline(List.of(given))) ? typed : List.of(given);
    }

    private static String outline(List<String> words) {
        return String.join("\0", words).replaceAll("\\P{ASCII}", "");
    }

    /** The environment of this process, with its exact bytes. */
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

    /** Returns an empty list where there is no {@code /proc}. */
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
