package dev.akkad.store.table;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Numbers, creates and deletes the files of a store's tables. */
final class TableDirectory {
    final Path path;
    final Damage damage;
    private final AtomicLong highest = new AtomicLong();
    private final Queue<Path> unlisted = new ConcurrentLinkedQueue<>();

    /** Writes nothing. @param listed the numbers in the catalog */
    TableDirectory(Path path, Set<Long> listed) throws IOException {
        this.path = path;
        this.damage = new Damage(path);
        for (Path file : Directories.named(path, "\\d{1,18}\\.sst")) {
            String name = file.getFileName().toString();
            long number = Long.parseLong(name.substring(0, name.indexOf('.')));
            highest.accumulateAndGet(number, Math::max);
            if (!listed.contains(number)) {
                unlisted.add(file);
            }
        }
    }

    TableFile open(long number) throws IOException {
        if (Files.notExists(TableFile.path(path, number))) {
            throw new DamagedException("table " + TableFile.path(path, number) + " is missing");
        }
        return new TableFile(path, number, damage);
    }

    /** Its name is durable once the directory is synced. */
    TableFile create() throws IOException {
        long number = highest.incrementAndGet();
        Files.createFile(own(TableFile.path(path, number)));
        return new TableFile(path, number, damage);
    }

    /** The catalog no longer lists this table, or will not once it is rewritten. */
    void unlist(TableFile file) {
        file.release();
        unlisted.add(file.path);
    }

    boolean hasUnlisted() {
        return !unlisted.isEmpty();
    }

    void deleteUnlistedExcept(List<TableFile> kept) throws IOException {
        for (Path file : List.copyOf(unlisted)) {
            if (kept.stream().noneMatch(table -> table.path.equals(file))) {
                Files.deleteIfExists(own(file));
                unlisted.remove(file);
            }
        }
    }

    /** Deletes at most {@code count} unlisted tables: each takes milliseconds, and a compaction may free hundreds. */
    void deleteUnlisted(int count) throws IOException {
        Path file;
        for (int i = 0; i < count && (file = unlisted.poll()) != null; i++) {
            Files.deleteIfExists(own(file));
        }
    }
}
