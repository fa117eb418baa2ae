package dev.akkad.store.level;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.iq80.leveldb.impl.Filename;
import org.iq80.leveldb.impl.Filename.FileInfo;
import org.iq80.leveldb.impl.Filename.FileType;

/**
 * The verified files of a closed LevelDB directory. The drivers modify a directory before they detect damage, miss some
 * damage entirely, and reject some harmless results of a power cut. So a driver only ever opens a directory that was
 * verified here and then normalized by {@link #prepare}.
 */
public final class LevelFiles {
    /** A live table or log, with its canonical name and its valid length. */
    private record Part(Path path, String name, long bytes) {}

    private final Path directory;
    private final SortedMap<Long, Path> tableFiles = new TreeMap<>();
    private final SortedMap<Long, Path> logFiles = new TreeMap<>();
    private final List<Part> tables = new ArrayList<>();
    private final List<Part> logs = new ArrayList<>();
    private Manifest manifest;
    private long lastNumber;

    private LevelFiles(Path directory) {
        this.directory = directory;
        this.manifest = Manifest.empty(directory);
    }

    /** Reads every live byte and writes nothing. A directory without records counts as a new database. */
    public static LevelFiles verify(Path directory) throws IOException {
        LevelFiles files = new LevelFiles(directory);
        if (!Files.isDirectory(directory)) {
            return files;
        }
        long recordBytes = files.list();
        if (Files.exists(directory.resolve(Filename.currentFileName()))) {
            files.manifest = Manifest.read(directory);
            files.verifyLogs();
            files.verifyTables();
        } else if (recordBytes > 0) {
            throw LevelDamagedException.in(directory, "CURRENT is missing");
        }
        return files;
    }

    /** @return bytes of all tables and logs */
    private long list() throws IOException {
        long bytes = 0;
        for (Path path : Directories.list(directory)) {
            FileInfo file = Filename.parseFileName(path.toFile());
            if (file == null) {
                continue;
            }
            lastNumber = Math.max(lastNumber, file.getFileNumber());
            if (file.getFileType() == FileType.TABLE || file.getFileType() == FileType.LOG) {
                (file.getFileType() == FileType.TABLE ? tableFiles : logFiles).put(file.getFileNumber(), path);
                bytes += Files.size(path);
            }
        }
        return bytes;
    }

    /**
     * No write may follow a torn or missing log. This also distinguishes a torn last manifest edit from a corrupted
     * one: once an edit is on disk, the driver deletes the log or tables that it replaced.
     */
    private void verifyLogs() throws IOException {
        boolean hasEnded = manifest.firstLog() > 0 && !logFiles.containsKey(manifest.firstLog());
        if (hasEnded && manifest.isTorn()) {
            throw LevelDamagedException.in(directory, "the last edit of its manifest is unreadable");
        }
        for (Map.Entry<Long, Path> log : logFiles.tailMap(manifest.firstLog()).entrySet()) {
            try (LogBatches batches = new LogBatches(log.getValue())) {
                while (batches.next() != null) {
                    // Only the end matters.
                }
                boolean isTorn = batches.verifyEnd(key -> true);
                if (hasEnded && batches.wholeBytes() > 0) {
                    throw new LevelDamagedException("damaged LevelDB log in " + directory);
                }
                hasEnded |= isTorn;
                logs.add(new Part(log.getValue(), Filename.logFileName(log.getKey()), batches.wholeBytes()));
            }
        }
    }

    private void verifyTables() throws IOException {
        for (Manifest.Table table : manifest.tables()) {
            Path path = tableFiles.get(table.number());
            String name = Filename.tableFileName(table.number());
            // The native driver trims a table only after syncing it. The Java driver records four bytes too many.
            long bytes = path == null ? 0 : Math.min(table.bytes(), Files.size(path));
            if (path == null || !TableCheck.isIntact(path, bytes)) {
                throw new LevelDamagedException("damaged LevelDB table " + name + " in " + directory);
            }
            manifest.resize(table, bytes);
            tables.add(new Part(path, name, bytes));
        }
    }

    /** A cursor over all keys. It writes nothing and needs no driver. */
    public LevelCursor cursor() throws IOException {
        return cursor(new byte[0]);
    }

    /** A cursor that starts at {@code from}. */
    public LevelCursor cursor(byte[] from) throws IOException {
        List<FilesCursor.Table> all = manifest.tables().stream()
                .map(table -> new FilesCursor.Table(Objects.requireNonNull(tableFiles.get(table.number())), table))
                .toList();
        return new FilesCursor(all, logs.stream().map(Part::path).toList(), from);
    }

    /** Bytes of the live tables. */
    public long tableBytes() {
        return manifest.bytes();
    }

    Path directory() {
        return directory;
    }

    /** Bytes that opening may write before it frees any: the logs flushed to tables, and one compaction. */
    public long openingBytes() {
        return logs.stream().mapToLong(Part::bytes).sum() + manifest.compactionBytes();
    }

    /** Deletes tables and logs that are not in use, such as the output of a compaction that a crash cut short. */
    public void deleteLeftovers() throws IOException {
        Set<Path> leftovers = new TreeSet<>(tableFiles.values());
        leftovers.addAll(logFiles.values());
        parts().forEach(part -> leftovers.remove(part.path()));
        if (!leftovers.isEmpty()) {
            manifest.sync(); // the edit that made them leftovers may not be synced yet
        }
        for (Path path : leftovers) {
            Files.deleteIfExists(path);
        }
    }

    /**
     * Truncates each file to its valid length and writes a fresh manifest. That manifest has no torn edit, no history
     * for the driver to load into memory, and a next file number above every existing file. A crash at any point leaves
     * an equivalent database.
     */
    void prepare() throws IOException {
        Files.createDirectories(directory);
        for (Part part : parts()) {
            truncate(part.path(), part.bytes());
            if (!part.path().endsWith(part.name())) { // the first release used the locale's digits
                Directories.rename(part.path(), directory.resolve(part.name()));
            }
        }
        manifest.writeTo(directory, lastNumber);
    }

    /** Recreates the database in an empty directory, with links to the tables. The original is not changed. */
    public void linkInto(Path other) throws IOException {
        for (Part table : tables) {
            if (Files.size(table.path()) == table.bytes()) {
                Files.createSymbolicLink(
                        other.resolve(table.name()), table.path().toAbsolutePath());
            } else {
                copy(table, other);
            }
        }
        for (Part log : logs) {
            copy(log, other);
        }
        manifest.writeTo(other, lastNumber);
    }

    private static void copy(Part part, Path into) throws IOException {
        try (InputStream in = Files.newInputStream(part.path())) {
            Files.copy(in, into.resolve(part.name()));
        }
    }

    private List<Part> parts() {
        return Stream.concat(tables.stream(), logs.stream()).toList();
    }

    private static void truncate(Path file, long bytes) throws IOException {
        if (Files.size(file) > bytes) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(bytes).force(true);
            }
        }
    }
}
