package dev.akkad.server.log;

import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.server.flags.LogRotation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Renames a full file to {@code name-2024-01-01T00-00-00.000.ext}, as etcd's logger does, and tends those backups. */
final class Rotator {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT);
    private static final String COMPRESSED = ".gz";

    private final Path file;
    private final LogRotation rotation;
    private final Clock clock;
    private final Object cleanUpLock = new Object();

    /** A rotated file, with the time from its name. */
    private record Backup(Path path, LocalDateTime time) {}

    Rotator(Path file, LogRotation rotation, Clock clock) {
        this.file = file;
        this.rotation = rotation;
        this.clock = clock;
    }

    boolean isDue(long length, int addedBytes) {
        return length > 0 && length + addedBytes > rotation.maxBytes();
    }

    void rotate() {
        try {
            Files.move(file, backup(LocalDateTime.now(clock.withZone(zone()))), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            return; // the file was deleted or cannot be renamed; keep logging anyway
        }
        new FreshThread("akkad-log-rotation").execute(this::cleanUp);
    }

    /** Newest first. */
    List<Path> backupFiles() throws IOException {
        return backups().stream().map(Backup::path).toList();
    }

    /** Reads a file, also if it has been compressed since it was listed. */
    static InputStream open(Path path) throws IOException {
        if (path.toString().endsWith(COMPRESSED)) {
            return new GZIPInputStream(Files.newInputStream(path));
        }
        try {
            return Files.newInputStream(path);
        } catch (NoSuchFileException e) {
            return open(Path.of(path + COMPRESSED));
        }
    }

    private ZoneId zone() {
        return rotation.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC;
    }

    private Path backup(LocalDateTime time) {
        return file.resolveSibling(prefix() + TIME.format(time) + extension());
    }

    private String prefix() {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - extension().length()) + "-";
    }

    private String extension() {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        return dot < 0 ? "" : name.substring(dot);
    }

    /** Deletes backups beyond the age or count limit, and compresses the rest if configured. */
    private void cleanUp() {
        synchronized (cleanUpLock) {
            try {
                List<Backup> backups = backups();
                LocalDateTime oldest =
                        LocalDateTime.now(clock.withZone(zone())).minus(Duration.ofDays(rotation.maxAgeDays()));
                for (int i = 0; i < backups.size(); i++) {
                    Backup backup = backups.get(i);
                    boolean tooMany = rotation.maxBackups() > 0 && i >= rotation.maxBackups();
                    boolean tooOld = rotation.maxAgeDays() > 0 && backup.time().isBefore(oldest);
                    if (tooMany || tooOld) {
                        Files.deleteIfExists(backup.path());
                    } else if (rotation.compress() && !backup.path().toString().endsWith(COMPRESSED)) {
                        compress(backup.path());
                    }
                }
            } catch (IOException e) {
                // The next rotation tries again; there is nowhere to report this.
            }
        }
    }

    /** Newest first. */
    private List<Backup> backups() throws IOException {
        List<Backup> backups = new ArrayList<>();
        Path directory = file.getParent();
        if (directory == null) {
            return backups;
        }
        try (Stream<Path> siblings = Files.list(directory)) {
            siblings.forEach(path -> {
                LocalDateTime time = time(path.getFileName().toString());
                if (time != null) {
                    backups.add(new Backup(path, time));
                }
            });
        }
        backups.sort(Comparator.comparing(Backup::time).reversed());
        return backups;
    }

    private @Nullable LocalDateTime time(String name) {
        String plain = name.endsWith(COMPRESSED) ? name.substring(0, name.length() - COMPRESSED.length()) : name;
        if (!plain.startsWith(prefix()) || !plain.endsWith(extension())) {
            return null;
        }
        int end = plain.length() - extension().length();
        if (end < prefix().length()) {
            return null;
        }
        try {
            return LocalDateTime.parse(plain.substring(prefix().length(), end), TIME);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    private static void compress(Path plain) throws IOException {
        Path compressed = Path.of(plain + COMPRESSED);
        Path unfinished = Path.of(plain + ".tmp");
        Files.deleteIfExists(unfinished);
        if (plain.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(unfinished, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(plain)));
        }
        try (InputStream in = Files.newInputStream(plain);
                OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(unfinished))) {
            in.transferTo(gzip);
        }
        Files.move(unfinished, compressed, StandardCopyOption.REPLACE_EXISTING);
        Files.delete(plain);
    }
}
