package dev.akkad.store.journal;

import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** The journal's directory. It holds each generation under its number; in format 1 it is itself one LevelDB. */
public final class JournalFiles {
    private static final String NUMBER = "0|[1-9]\\d{0,17}";
    private static final String TEMPORARY = ".tmp";

    private JournalFiles() {}

    /** Whether the directory holds a journal of either format. */
    public static boolean exists(Path journal) throws IOException {
        return !generations(journal).isEmpty();
    }

    /** Whether the directory must become generation 0 before the journal is written. */
    public static boolean isFormat1(Path journal) {
        return Files.exists(journal.resolve("CURRENT"));
    }

    public static Path generation(Path journal, long number) {
        return journal.resolve(Long.toString(number));
    }

    /** Oldest first. Generations beside a journal of format 1 do not count: a migration has not finished with them. */
    static List<Generation> generations(Path journal) throws IOException {
        if (isFormat1(journal)) {
            return List.of(new Generation(0, journal));
        }
        List<Path> numbered = Files.isDirectory(journal) ? Directories.named(journal, NUMBER) : List.of();
        return numbered.stream()
                .filter(Files::isDirectory)
                .map(path -> new Generation(Long.parseLong(path.getFileName().toString()), path))
                .sorted(Comparator.comparingLong(Generation::number))
                .toList();
    }

    /** The name of a generation while it is copied or deleted. */
    static Path temporary(Path generation) {
        return generation.resolveSibling(generation.getFileName() + TEMPORARY);
    }

    static void deleteTemporary(Path directory) throws IOException {
        for (Path path : Directories.list(directory, entry -> entry.toString().endsWith(TEMPORARY))) {
            Directories.delete(path);
        }
    }

    /** Copies a journal of either format, or one generation, to a new directory, and syncs the copy. */
    public static void copy(Path from, Path to) throws IOException {
        Directories.createPrivate(to);
        for (Path path : Directories.list(from)) {
            Path target = to.resolve(path.getFileName());
            if (Files.isDirectory(path)) {
                copy(path, target);
            } else {
                Files.copy(path, target);
            }
        }
        Directories.syncAll(to);
    }
}
