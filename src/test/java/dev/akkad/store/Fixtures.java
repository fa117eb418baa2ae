package dev.akkad.store;

import dev.akkad.store.journal.JournalHistory;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.level.LevelSettings;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.table.TableSettings;
import dev.akkad.store.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Directories and settings for the tests of this package. */
public final class Fixtures {

    /** So that tables are sealed and the catalog is rewritten early. */
    public static final TableSettings SMALL_TABLES = new TableSettings(64 * 1024, true);

    private Fixtures() {}

    /** Small segments, so that they end early. */
    public static LevelSettings small(LevelDriver driver) {
        return new LevelSettings(driver, 64 * 1024, true);
    }

    public static DataDir.Settings settings(LevelDriver driver) {
        return new DataDir.Settings(small(driver), SMALL_TABLES, new SpaceGuard.Marks(0, 0, 0), null, false);
    }

    /** What is dropped from a journal below {@code root} is gone. */
    public static JournalHistory noHistory(Path root) {
        return new JournalHistory(root.resolve("history"), false);
    }

    /** The log of the newest segment that holds records. */
    public static Path newestLog(Path journal) throws IOException {
        for (Path segment : segments(journal).descendingMap().values()) {
            for (Path file : Directories.list(segment)) {
                if (file.toString().endsWith(".log") && Files.size(file) > 0) {
                    return file;
                }
            }
        }
        throw new AssertionError(journal + " holds no record");
    }

    /** The segments of a journal or its history, by number. */
    public static NavigableMap<Long, Path> segments(Path journal) throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        for (Path path : Directories.list(journal)) {
            if (Files.isDirectory(path) && path.getFileName().toString().matches("\\d+")) {
                segments.put(Long.valueOf(path.getFileName().toString()), path);
            }
        }
        return segments;
    }

    /** The store in {@code directory}, which is created if it is missing. */
    public static Tables tables(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            Tables.create(directory);
        }
        return Tables.open(directory, SMALL_TABLES);
    }

    public static SpaceGuard endlessSpace(Path near) {
        return new SpaceGuard(() -> Long.MAX_VALUE / 2, new SpaceGuard.Marks(0, 0, 0), near.resolve("reserve"));
    }

    /** Copies a directory as a crash would leave it, while it is in use; or over another, as {@code cp -r} does. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> walk = Files.walk(from)) {
            for (Path path : (Iterable<Path>) walk::iterator) {
                Path target = to.resolve(from.relativize(path).toString());
                if (Files.isDirectory(path)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(path, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /** The command line for another JVM with this one's class path. */
    static List<String> java(String... arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return Stream.concat(
                        Stream.of(java, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
                        Stream.of(arguments))
                .toList();
    }
}
