package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Group;
import dev.akkad.Jdks;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Builds the image, and runs each {@link Scenario} on it. {@code -Dakkad.it.image} names one that is built already. */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class HelmIT {
    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child");
    private static final int LOG_LINES = 8;

    @TempDir
    static Path built;

    private static Path image;

    @TempDir
    Path directory;

    @BeforeAll
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    static void buildTheImage() {
        Shell.Result probe = isolated(List.of("true"));
        assumeTrue(probe.exit() == 0, "this test needs root, to make namespaces: " + probe.stderr());
        image = Path.of(System.getProperty("akkad.it.image", built.toString()));
        if (image.equals(built)) {
            List<String> build = List.of(
                    "unshare",
                    "--mount",
                    "src/test/tools/image",
                    built.toString(),
                    Jdks.newest().toString());
            Shell.run(LIMIT, Map.of(), build).ok();
        }
    }

    @Test
    @Group.Helm
    void aReleaseIsUpgradedAndScaledAndComesBackFromItsBackup() throws IOException {
        run(LifeScenario.class);
    }

    @Test
    @Group.HelmRecovery
    void aSecureReleaseWaitsForItsOperatorAndIsRecovered() throws IOException {
        run(RecoveryScenario.class);
    }

    @Test
    @Group.HelmRecovery
    void aClusterOfTheReleasedManifestTakesTheGeneratedOne() throws IOException {
        run(ManifestScenario.class);
    }

    private void run(Class<? extends Scenario> scenario) throws IOException {
        Shell.Result result = isolated(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                scenario.getName(),
                image.toString(),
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
