package dev.akkad.tools.cli.command.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The progress of an import, stored in {@code FILE.done}.
 *
 * @param line the last line imported
 * @param checksum of the keys and values up to that line
 * @param revision of that write; needed because all clusters with default settings share one id
 */
record ImportCheckpoint(long line, long checksum, long clusterId, long revision) {
    static final ImportCheckpoint NONE = new ImportCheckpoint(0, 0, 0, 0);

    /** Returns {@link #NONE} if the file is missing or malformed. */
    static ImportCheckpoint read(Path file) throws IOException {
        try {
            long[] all = Stream.of(Files.readString(file).strip().split(" ", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            return all.length == 4 ? new ImportCheckpoint(all[0], all[1], all[2], all[3]) : NONE;
        } catch (NoSuchFileException | NumberFormatException e) {
            return NONE;
        }
    }

    void write(Path file) throws IOException {
        Files.writeString(file, line + " " + checksum + " " + clusterId + " " + revision + "\n");
    }
}
