package dev.akkad.store.level;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows the native driver's {@code LOG} file, the only place where it reports a failed background write. After one it
 * retries forever, or deletes a log although the manifest that replaces it was not synced.
 */
final class NativeLog {
    private static final List<String> FAILURES =
            List.of("MANIFEST write:", "Waiting after background compaction error", "Compaction error:");
    private static final int PIECE_BYTES = 64 * 1024;

    private final File file;
    private long readBytes;
    private @Nullable String failure;

    NativeLog(Path directory) {
        this.file = directory.resolve("LOG").toFile();
    }

    /** Reads the new lines. Returns the first line that reported a failure, or null. */
    synchronized @Nullable String failure() throws IOException {
        while (failure == null && file.length() > readBytes) {
            String text;
            try (InputStream in = new FileInputStream(file)) {
                in.skipNBytes(readBytes);
                text = new String(in.readNBytes(PIECE_BYTES), StandardCharsets.ISO_8859_1);
            }
            failure = text.lines()
                    .filter(line -> FAILURES.stream().anyMatch(line::contains))
                    .findFirst()
                    .orElse(null);
            int whole = text.lastIndexOf('\n') + 1;
            if (whole == 0) {
                break;
            }
            readBytes += whole;
        }
        return failure;
    }
}
