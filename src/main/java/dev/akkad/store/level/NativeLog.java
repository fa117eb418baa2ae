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
 * The file in which the native driver says what it does. It is the only place where it admits a failed write in the
 * background: it tries again for ever, or deletes a log although the manifest that replaces it was not synced.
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

    /** Reads the lines that are new. @return the first that told of a failure, null = none did */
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
