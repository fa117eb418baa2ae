package dev.akkad.store.journal;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** The journal's directory. It holds each segment under its number; in format 1 it is itself one LevelDB. */
public final class JournalFiles {
    private static final String NUMBER = "0|[1-9]\\d{0,17}";
    private static final String TEMPORARY = ".tmp";

    private JournalFiles() {}

    /** Whether the directory holds a journal of either format. */
    public static boolean exists(Path journal) throws IOException {
        return !segments(journal).isEmpty();
    }

    /** Whether the directory must become segment 0 before the journal is written. */
    public static boolean isFormat1(Path journal) {
        return Files.exists(journal.resolve("CURRENT"));
    }

    public static Path segment(Path journal, long number) {
        return journal.resolve(Long.toString(number));
    }

    /** Oldest first. Segments beside a journal of format 1 do not count: a migration has not finished with them. */
    static List<Segment> segments(Path journal) throws IOException {
        if (isFormat1(journal)) {
            return List.of(new Segment(0, journal));
        }
        List<Path> numbered = Files.isDirectory(journal) ? Directories.named(journal, NUMBER) : List.of();
        return numbered.stream()
                .filter(Files::isDirectory)
                .map(path -> new Segment(Long.parseLong(path.getFileName().toString()), path))
                .sorted(Comparator.comparingLong(Segment::number))
                .toList();
    }

    /** The name of a segment while it is copied or deleted. */
    static Path temporary(Path segment) {
        return segment.resolveSibling(segment.getFileName() + TEMPORARY);
    }

    static void deleteTemporary(Path directory) throws IOException {
        for (Path path : Directories.list(directory, entry -> entry.toString().endsWith(TEMPORARY))) {
            Directories.delete(path);
        }
    }

    /** Copies a journal of either format, or one segment, to a new directory, and syncs the copy. */
    public static void copy(Path from, Path to) throws IOException {
        Directories.createPrivate(to);
        for (Path path : Directories.list(from)) {
            Path target = to.resolve(path.getFileName());
            if (Files.isDirectory(path)) {
                copy(path, target);
            } else {
                Files.copy(path, own(target));
            }
        }
        Directories.syncAll(to);
    }
}
