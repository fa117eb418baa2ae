package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Manual;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual from {@code akkadutl init} to a recovery, with the package, hosts in namespaces, and MinIO. Every
 * block must succeed.
 */
@Timeout(1200)
@SharesTheMachine
@Group.Production
final class ProductionIT {
    static final List<Path> PAGES = List.of(Path.of("docs/deploy/production.md"), Path.of("docs/repair/recover.md"));

    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child");
    private static final Duration LIMIT = Duration.ofMinutes(6);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void aClusterIsPreparedRenewedLostAndRecovered() {
        Shell.Result probe = Shell.run(
                LIMIT,
                Map.of(),
                Stream.concat(ISOLATED.stream(), Stream.of("true")).toList());
        assumeTrue(probe.exit() == 0, "this test needs root, to make namespaces: " + probe.stderr());
        new PackageRoot(directory.resolve("package")).install(Program.CHECKOUT.resolve("target/akkad.deb"));
        Map<String, String> tools = Map.of(
                "WALKS",
                Program.CHECKOUT.resolve("src/test/resources/walks").toString(),
                "MINIO",
                Judges.minio().toString(),
                "OPENSSL",
                Judges.openssl().toString(),
                "ETCDCTL",
                Judges.etcdctl().toString(),
                "JAVA_HOME",
                System.getProperty("java.home"));

        try (BashSession session = new BashSession(directory, tools, ISOLATED)) {
            run(session, new Guide.Step(0, ". \"$WALKS/production.sh\"", List.of()));
            PAGES.forEach(
                    page -> Guide.parse(Manual.read(page).lines().toList()).forEach(step -> run(session, step)));
        }
    }

    private static void run(BashSession session, Guide.Step step) {
        BashSession.Output output = session.run(step.script(), LIMIT);
        assertThat(output.status()).as("%s%n%s", step, output).isZero();
        assertThat(step.expected().isEmpty() || Guide.matches(step.expected(), output.stdout()))
                .as("%s%n%s", step, output)
                .isTrue();
    }
}
