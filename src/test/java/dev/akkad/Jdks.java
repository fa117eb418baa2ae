package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JDKs of this machine that can run akkad. */
public final class Jdks {
    private static final Path INSTALLED = Path.of("/usr/lib/jvm");
    private static final Pattern FEATURE = Pattern.compile("^JAVA_VERSION=\"(\\d+)");

    private Jdks() {}

    /** The homes of the current one, of every other that bin/akkad would find, and of {@code AKKAD_JDK25}. */
    public static List<Path> all() {
        try (Stream<Path> others = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            Set<Path> homes = new LinkedHashSet<>(
                    List.of(Path.of(System.getProperty("java.home")).toRealPath()));
            for (Path home : others.sorted().filter(home -> feature(home) >= 17).toList()) {
                homes.add(home.toRealPath());
            }
            String fetched = System.getenv().getOrDefault("AKKAD_JDK25", "");
            if (!fetched.isEmpty()) {
                assertThat(feature(Path.of(fetched)))
                        .as("the version of the JDK in AKKAD_JDK25=%s; 0 = no JDK", fetched)
                        .isGreaterThanOrEqualTo(25);
                homes.add(Path.of(fetched).toRealPath());
            }
            return List.copyOf(homes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path newest() {
        return Collections.max(all(), Comparator.comparingInt(Jdks::feature));
    }

    public static Path oldest() {
        return Collections.min(all(), Comparator.comparingInt(Jdks::feature));
    }

    /** Such as 17; 0 if it is no JDK. */
    public static int feature(Path home) {
        if (!Files.isExecutable(home.resolve("bin/java"))) {
            return 0;
        }
        try (Stream<String> lines = Files.lines(home.resolve("release"))) {
            return lines.map(FEATURE::matcher)
                    .filter(Matcher::find)
                    .mapToInt(version -> Integer.parseInt(version.group(1)))
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }
}
