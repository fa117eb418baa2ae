package dev.akkad.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A data directory that a release wrote, of a cluster of one member, {@code a1}.
 *
 * <p>Each directory under {@code resources/released} is named after the commit or the format. Its
 * {@code directories.zip} holds data directories, and {@code expected.txt} what a client finds in each of them. A new
 * sample is a new directory there, nothing else.
 */
public record Released(String release, String name) {
    private static final Path ALL = Path.of("src/test/resources/released");

    public static List<Released> all() throws IOException {
        List<Released> all = new ArrayList<>();
        try (Stream<Path> releases = Files.list(ALL)) {
            for (String release :
                    releases.map(path -> path.getFileName().toString()).sorted().toList()) {
                try (ZipFile zip = archive(release)) {
                    zip.stream()
                            .map(entry -> Path.of(entry.getName()).getName(0).toString())
                            .distinct()
                            .forEach(name -> all.add(new Released(release, name)));
                }
            }
        }
        return all;
    }

    private static ZipFile archive(String release) throws IOException {
        return new ZipFile(ALL.resolve(release).resolve("directories.zip").toFile());
    }

    /** Like {@code cp -r}, it replaces the files that {@code target} has too, and leaves the others. */
    public Path unpackTo(Path target) throws IOException {
        try (ZipFile zip = archive(release)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.getName().startsWith(name + "/")) {
                    continue;
                }
                Path file = target.resolve(entry.getName().substring(name.length() + 1));
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    try (InputStream bytes = zip.getInputStream(entry)) {
                        Files.write(file, bytes.readAllBytes());
                    }
                }
            }
        }
        return target;
    }

    public String expected() throws IOException {
        return Files.readString(ALL.resolve(release).resolve("expected.txt"));
    }

    @Override
    public String toString() {
        return release + ", " + name;
    }
}
