package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs a {@link Scenario} in namespaces of its own, so that several can run at once. All share one image, which the
 * first builds, unless {@code -Dakkad.it.image} names one.
 */
record ScenarioRunner(Path directory) {
    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child");
    private static final int LOG_LINES = 8;

    private static Path image() {
        Shell.Result probe = isolated(List.of("true"));
        assumeTrue(probe.exit() == 0, "this test needs root, to make namespaces: " + probe.stderr());
        Path built = Path.of("target/image").toAbsolutePath();
        Path image = Path.of(System.getProperty("akkad.it.image", built.toString()));
        if (image.equals(built)) {
            Judges.requireImageTools();
            List<String> build = List.of(
                    "unshare",
                    "--mount",
                    "src/test/tools/image",
                    built.toString(),
                    Judges.jdk25().toString());
            Shell.run(LIMIT, Map.of(), build).ok();
        }
        return image;
    }

    void run(Class<? extends Scenario> scenario) throws IOException {
        // Here a missing tool aborts the test, and in the scenario's process it would fail it.
        Judges.kubernetes();
        Judges.helm();
        Judges.minio();
        Shell.Result result = isolated(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                scenario.getName(),
                image().toString(),
                directory.toString()));
        System.out.println(result.stdout());
        assertThat(result.exit())
                .as("%s%s%s", logs(), result.stdout(), result.stderr())
                .isZero();
    }

    /** The end of each container's. */
    private String logs() throws IOException {
        StringBuilder ends = new StringBuilder();
        try (Stream<Path> files = Files.list(Files.createDirectories(directory.resolve("logs")))) {
            for (Path log : files.sorted().toList()) {
                List<String> lines = Files.readAllLines(log);
                ends.append("--- ").append(log.getFileName()).append('\n');
                lines.stream()
                        .skip(Math.max(0, lines.size() - LOG_LINES))
                        .forEach(line -> ends.append(line).append('\n'));
            }
        }
        return ends.toString();
    }

    private static Shell.Result isolated(List<String> command) {
        return Shell.run(
                LIMIT,
                Map.of(),
                Stream.concat(ISOLATED.stream(), command.stream()).toList());
    }
}
