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
 */
final class Manifest {
    private final SortedMap<Long, FileMetaData> tables = new TreeMap<>();
    private long firstLog;
    private long nextFile;
    private boolean isTorn;

    private Manifest() {}

    /** Reads the manifest that {@code CURRENT} names, ignoring a torn last edit. */
    static Manifest read(Path directory) throws IOException {
        // Zeros may follow: the native driver trims this file only after syncing it.
        String name = new String(Files.readAllBytes(directory.resolve("CURRENT")), UTF_8).trim();
        if (!name.matches("MANIFEST-\\p{Nd}+")) {
            throw LevelDamagedException.in(directory, "CURRENT names no manifest");
        }
        Path file = directory.resolve(name);
        if (!Files.exists(file)) {
            throw LevelDamagedException.in(directory, name + " is missing");
        }
        Manifest manifest = new Manifest();
        try (LogScan scan = new LogScan(file)) {
            for (ByteArrayOutputStream edit = new ByteArrayOutputStream(); scan.next(edit); edit.reset()) {
                manifest.apply(new VersionEdit(Slices.wrappedBuffer(edit.toByteArray())));
            }
            LogScan.Rest rest = scan.rest(edit -> true);
            if (rest == LogScan.Rest.DAMAGED || manifest.nextFile == 0) {
                throw LevelDamagedException.in(directory, name + " is damaged");
            }
            manifest.isTorn = rest == LogScan.Rest.TORN;
        } catch (RuntimeException e) {
            throw new LevelDamagedException(file + " holds an invalid edit", e);
        }
        return manifest;
    }

    private void apply(VersionEdit edit) {
        edit.getDeletedFiles().values().forEach(tables::remove);
        edit.getNewFiles().values().forEach(added -> tables.put(added.getNumber(), added));
        firstLog = Objects.requireNonNullElse(edit.getLogNumber(), firstLog);
        nextFile = Objects.requireNonNullElse(edit.getNextFileNumber(), nextFile);
    }

    List<FileMetaData> tables() {
        return List.copyOf(tables.values());
    }

    /** Number of the oldest log that is not in a table yet, 0 = there never was one. */
    long firstLog() {
        return firstLog;
    }

    boolean isTorn() {
        return isTorn;
    }
}
