package dev.akkad.store.level;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.util.Slices;

/**
 * Which files a LevelDB directory consists of, read without the driver. The manifest is a log of edits that grows for
 * as long as the database is open; it is streamed, and only the resulting set of tables is kept in memory.
 *
 * @param firstLog number of the oldest log that is not in a table yet, 0 = there never was one
 */
record Manifest(List<FileMetaData> tables, long firstLog, boolean isTorn) {

    /** Reads the manifest that {@code CURRENT} names, ignoring a torn last edit. */
    static Manifest read(Path directory) throws IOException {
        // Zeros may follow: the native driver trims this file only after syncing it.
        String name = new String(Files.readAllBytes(directory.resolve("CURRENT")), UTF_8).trim();
        if (!name.matches("MANIFEST-\\p{Nd}+")) {
            throw LevelFiles.damaged(directory, "CURRENT names no manifest");
        }
        Path file = directory.resolve(name);
        if (!Files.exists(file)) {
            throw LevelFiles.damaged(directory, name + " is missing");
        }
        SortedMap<Long, FileMetaData> tables = new TreeMap<>();
        long firstLog = 0;
        long nextFile = 0;
        try (LogScan scan = new LogScan(file)) {
            for (ByteArrayOutputStream bytes = new ByteArrayOutputStream(); scan.next(bytes); bytes.reset()) {
                VersionEdit edit = new VersionEdit(Slices.wrappedBuffer(bytes.toByteArray()));
                edit.getDeletedFiles().values().forEach(tables::remove);
                edit.getNewFiles().values().forEach(added -> tables.put(added.getNumber(), added));
                firstLog = Objects.requireNonNullElse(edit.getLogNumber(), firstLog);
                nextFile = Objects.requireNonNullElse(edit.getNextFileNumber(), nextFile);
            }
            LogScan.Rest rest = scan.rest(edit -> true);
            if (rest == LogScan.Rest.DAMAGED || nextFile == 0) {
                throw LevelFiles.damaged(directory, name + " is damaged");
            }
            return new Manifest(List.copyOf(tables.values()), firstLog, rest == LogScan.Rest.TORN);
        } catch (RuntimeException e) {
            throw new DamagedException(file + " holds an invalid edit", e);
        }
    }
}
