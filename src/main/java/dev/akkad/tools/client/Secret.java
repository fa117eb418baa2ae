package dev.akkad.tools.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A password or a token: fixed, or the first line of a file that may be renewed. Thread-safe. */
public final class Secret {
    public static final Secret NONE = of("");

    private static final int BYTES_MAX = 1 << 16;

    private final @Nullable Path file;
    private String current;
    private String previous;

    private Secret(@Nullable Path file, String text) {
        this.file = file;
        this.current = text;
        this.previous = text;
    }

    public static Secret of(String text) {
        return new Secret(null, text);
    }

    public static Secret inFile(Path file) throws IOException {
        return new Secret(Files.isRegularFile(file) ? file : null, read(file)); // a pipe can be read only once
    }

    private static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8).replaceFirst("^\uFEFF", "");
            return text.lines()
                    .findFirst()
                    .filter(line -> !line.isEmpty())
                    .orElseThrow(() -> new IOException(file + ": its first line is empty"));
        }
    }

    /** While the file is missing or empty, as in the middle of a renewal, its last content. */
    public synchronized String current() {
        try {
            String found = file == null ? current : read(file);
            if (!found.equals(current)) {
                previous = current;
                current = found;
            }
            return current;
        } catch (IOException e) {
            return current;
        }
    }

    /** The current one and the one before, because a file and a cluster never change at the same moment. */
    synchronized List<String> recent() {
        return List.of(current(), previous);
    }
}
