package dev.akkad.store.level;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.iq80.leveldb.impl.FileMetaData;
import org.iq80.leveldb.impl.Filename;
import org.iq80.leveldb.impl.VersionEdit;
import org.iq80.leveldb.util.Slices;

/**
 * Which files a LevelDB directory consists of, read without the driver. The manifest is a log of edits that grows for
 * as long as the database is open; it is streamed, and only the resulting set of tables is kept in memory.
 */
final class Manifest {
    /** A live table. Its keys are user keys, without LevelDB's sequence numbers. */
    record Table(int level, FileMetaData file) {
        long number() {
            return file.getNumber();
        }

        long bytes() {
            return file.getFileSize();
        }

        byte[] smallest() {
            return file.getSmallest().getUserKey().getBytes();
        }

        byte[] largest() {
            return file.getLargest().getUserKey().getBytes();
        }

        boolean overlaps(byte[] from, byte[] to) {
            return Arrays.compareUnsigned(smallest(), to) <= 0 && Arrays.compareUnsigned(largest(), from) >= 0;
        }
    }

    /** LevelDB's own bound for what one compaction reads, unless it begins at level 0. */
    private static final long COMPACTION_BYTES_MAX = 50L << 20;

    private final Path file;
    private final SortedMap<Long, Table> tables = new TreeMap<>();
    private long readBytes;
    private long firstLog;
    private long nextFile;
    private long lastSequence;
    private long compactionBytes;
    private boolean isTorn;

    private Manifest(Path file) {
        this.file = file;
    }

    /** The manifest of a new database. The native driver would switch to its own first one without syncing it. */
    static Manifest empty(Path directory) {
        return new Manifest(directory);
    }

    /** The manifest that {@code CURRENT} names. Its edits are not read until {@link #follow}. */
    static Manifest current(Path directory) throws IOException {
        // Zeros may follow: the native driver trims this file too only after syncing it.
        String name = new String(Files.readAllBytes(directory.resolve("CURRENT")), UTF_8).trim();
        if (!name.matches("MANIFEST-\\p{Nd}+")) {
            throw LevelDamagedException.in(directory, "CURRENT names no manifest");
        }
        if (!Files.exists(directory.resolve(name))) {
            throw LevelDamagedException.in(directory, name + " is missing");
        }
        return new Manifest(directory.resolve(name));
    }

    /** Reads the whole manifest of a closed database, ignoring a torn last edit. */
    static Manifest read(Path directory) throws IOException {
        Manifest manifest = current(directory);
        try (LogScan scan = new LogScan(manifest.file, 0)) {
            manifest.applyAll(scan);
            LogScan.Rest rest = scan.rest(edit -> true);
            if (rest == LogScan.Rest.DAMAGED || manifest.nextFile == 0) {
                throw LevelDamagedException.in(directory, manifest.file.getFileName() + " is damaged");
            }
            manifest.isTorn = rest == LogScan.Rest.TORN;
        }
        return manifest;
    }

    /** Reads the edits that the driver has added since the last time. */
    synchronized Manifest follow() throws IOException {
        try (LogScan scan = new LogScan(file, readBytes)) {
            applyAll(scan);
        }
        return this;
    }

    private void applyAll(LogScan scan) throws IOException {
        long before = readBytes;
        for (ByteArrayOutputStream edit = new ByteArrayOutputStream(); scan.next(edit); edit.reset()) {
            try {
                apply(new VersionEdit(Slices.wrappedBuffer(edit.toByteArray())));
            } catch (RuntimeException e) {
                throw new LevelDamagedException(file + " holds an invalid edit", e);
            }
            readBytes = scan.wholeBytes();
        }
        if (readBytes > before) {
            long largest =
                    tables.values().stream().mapToLong(Table::bytes).max().orElse(0); // a record is never split
            compactionBytes = Math.max(bytesUpTo(1), Math.min(bytes(), COMPACTION_BYTES_MAX + largest));
        }
    }

    private void apply(VersionEdit edit) {
        edit.getDeletedFiles().values().forEach(tables::remove);
        edit.getNewFiles().forEach((level, added) -> tables.put(added.getNumber(), new Table(level, added)));
        firstLog = Objects.requireNonNullElse(edit.getLogNumber(), firstLog);
        nextFile = Objects.requireNonNullElse(edit.getNextFileNumber(), nextFile);
        lastSequence = Objects.requireNonNullElse(edit.getLastSequenceNumber(), lastSequence);
    }

    synchronized long bytes() {
        return bytesUpTo(Integer.MAX_VALUE);
    }

    synchronized long bytesAt(int level) {
        return bytesUpTo(level) - bytesUpTo(level - 1);
    }

    private long bytesUpTo(int level) {
        return tables.values().stream()
                .filter(table -> table.level() <= level)
                .mapToLong(Table::bytes)
                .sum();
    }

    synchronized List<Table> tables() {
        return List.copyOf(tables.values());
    }

    /** Corrects the length of a table. */
    void resize(Table table, long bytes) {
        FileMetaData noted = table.file();
        tables.put(
                table.number(),
                new Table(
                        table.level(),
                        new FileMetaData(table.number(), bytes, noted.getSmallest(), noted.getLargest())));
    }

    synchronized boolean holds(Table table) {
        return table.equals(tables.get(table.number()));
    }

    /** Bytes that the next compaction may write before it frees any. */
    synchronized long compactionBytes() {
        return compactionBytes;
    }

    /** Number of the oldest log that is not in a table yet, 0 = there never was one. */
    long firstLog() {
        return firstLog;
    }

    boolean isTorn() {
        return isTorn;
    }

    /** Writes a manifest of one edit and makes it current. File numbers up to {@code lastUsed} are never reused. */
    void writeTo(Path directory, long lastUsed) throws IOException {
        long number = Math.max(nextFile, lastUsed + 1);
        VersionEdit edit = new VersionEdit();
        edit.setLogNumber(firstLog);
        edit.setNextFileNumber(number + 1);
        edit.setLastSequenceNumber(lastSequence);
        tables.values().forEach(table -> edit.addFile(table.level(), table.file()));
        try (SyncedLog log = new SyncedLog(
                directory.resolve(Filename.descriptorFileName(number)).toFile(), number)) {
            log.addRecord(edit.encode(), true);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        Filename.setCurrentFile(directory.toFile(), number);
    }

    void sync() throws IOException {
        Directories.sync(file);
    }
}
