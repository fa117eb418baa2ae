package dev.akkad.store.level;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.Filename;
import org.iq80.leveldb.impl.Filename.FileInfo;
import org.iq80.leveldb.impl.Filename.FileType;

/**
 * The live files of a closed LevelDB directory. The drivers modify a directory before they detect damage, miss some
 * damage entirely, and reject some harmless results of a power cut; this class does none of that.
 */
public final class LevelFiles {
    private final Path directory;
    private final SortedMap<Long, Path> tableFiles = new TreeMap<>();
    private final SortedMap<Long, Path> logFiles = new TreeMap<>();
    private final List<LevelCursor.Table> tables = new ArrayList<>();
    private final List<Path> logs = new ArrayList<>();

    private LevelFiles(Path directory) {
        this.directory = directory;
    }

    /** Verifies the manifest and the logs; a cursor verifies the tables as it reads. A missing directory is empty. */
    public static LevelFiles verify(Path directory) throws IOException {
        LevelFiles files = new LevelFiles(directory);
        if (!Files.isDirectory(directory)) {
            return files;
        }
        long recordBytes = files.list();
        if (Files.exists(directory.resolve(Filename.currentFileName()))) {
            Manifest manifest = Manifest.read(directory);
            files.verifyLogs(manifest);
            files.findTables(manifest);
        } else if (recordBytes > 0) {
            throw damaged(directory, "CURRENT is missing");
        }
        return files;
    }

    /** @return bytes of all tables and logs */
    private long list() throws IOException {
        long bytes = 0;
        for (Path path : Directories.list(directory)) {
            FileInfo file = Filename.parseFileName(path.toFile());
            if (file != null && (file.getFileType() == FileType.TABLE || file.getFileType() == FileType.LOG)) {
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
    private void verifyLogs(Manifest manifest) throws IOException {
        boolean hasEnded = manifest.firstLog() > 0 && !logFiles.containsKey(manifest.firstLog());
        if (hasEnded && manifest.isTorn()) {
            throw damaged(directory, "the last edit of its manifest is unreadable");
        }
        for (Map.Entry<Long, Path> log : logFiles.tailMap(manifest.firstLog()).entrySet()) {
            try (LogBatches batches = new LogBatches(log.getValue())) {
                while (batches.next() != null) {
                    // Only the end matters.
                }
                boolean isTorn = batches.verifyEnd(key -> true);
                if (hasEnded && batches.wholeBytes() > 0) {
                    throw new DamagedException("damaged LevelDB log in " + directory);
                }
                hasEnded |= isTorn;
                logs.add(log.getValue());
            }
        }
    }

    private void findTables(Manifest manifest) throws IOException {
        for (FileMetaData table : manifest.tables()) {
            Path path = tableFiles.get(table.getNumber());
            if (path == null) {
                throw damaged(directory, Filename.tableFileName(table.getNumber()) + " is missing");
            }
            // The native driver trims a table only after syncing it. The Java driver records four bytes too many.
            tables.add(
                    new LevelCursor.Table(path, Math.min(table.getFileSize(), Files.size(path)), table.getSmallest()));
        }
    }

    static DamagedException damaged(Path directory, String what) {
        return new DamagedException("LevelDB in " + directory + " is damaged: " + what);
    }

    /** A cursor over all keys. */
    public LevelCursor cursor() throws IOException {
        return new LevelCursor(tables, logs);
    }
}
