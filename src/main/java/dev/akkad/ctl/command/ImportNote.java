package dev.akkad.ctl.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * How far an import has come, kept in {@code FILE.done}.
 *
 * @param line number of the last line that was put
 * @param checksum of the keys and values up to there
 * @param revision at which it was put: clusters with the default settings all have one id
 */
record ImportNote(long line, long checksum, long clusterId, long revision) {
    static final ImportNote NONE = new ImportNote(0, 0, 0, 0);

    /** {@link #NONE} for a note that does not say all of this. */
    static ImportNote read(Path file) throws IOException {
        try {
            long[] all = Stream.of(Files.readString(file).strip().split(" ", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            return all.length == 4 ? new ImportNote(all[0], all[1], all[2], all[3]) : NONE;
        } catch (NoSuchFileException | NumberFormatException e) {
            return NONE;
        }
    }

    void write(Path file) throws IOException {
        Files.writeString(file, line + " " + checksum + " " + clusterId + " " + revision + "\n");
    }
}
