package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member never exits without a line that says why. */
@Timeout(360)
@SharesTheMachine
@AsProcesses
@Group.Lifecycle
final class ExitReasonIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SIGNAL = "received signal; shutting down";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"--log-level=fatal", "--log-outputs=/dev/full", "--log-outputs=/dev/full,stderr"})
    void aSignalIsLogged(String flag) {
        try (TestCluster cluster = TestCluster.create(Program.AKKAD, 1, flag)) {
            cluster.launch(0);
            awaitSuccess(cluster, "put", "k", "v");

            assertThat(cluster.member(0).terminate(LIMIT)).isZero();
            assertThat(cluster.member(0).log()).containsOnlyOnce(SIGNAL);
        }
    }

    @Test
    void aSignalDuringDiscoveryIsLogged() throws IOException {
        try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestCluster cluster = TestCluster.create(Program.AKKAD, 1, "--discovery-token=t")) {
            service.setSoTimeout((int) LIMIT.toMillis());
            ClusterMember member = cluster.member(0);
            member.flags("--discovery-endpoints=http://127.0.0.1:" + service.getLocalPort())
                    .start("");

            Socket unanswered = service.accept();
            try (unanswered) {
                assertThat(member.terminate(LIMIT)).isZero();
            }
            assertThat(member.log()).contains(SIGNAL);
        }
    }

    @Test
    void aRemovalIsLoggedAtEveryLevel() {
        try (TestCluster cluster = TestCluster.create(Program.AKKAD, 2, "--log-level=fatal")) {
            cluster.launch(0);
            cluster.launch(1);
            awaitSuccess(cluster, "put", "k", "v");
            String status = cluster.etcdctl(1).run("endpoint", "status").ok();
            awaitSuccess(cluster, "member", "remove", status.split(", ", -1)[1]);

            assertThat(cluster.member(1).awaitEnd(LIMIT)).isZero();
            assertThat(cluster.member(1).log()).contains("permanently removed", "must be removed");
        }
    }

    @Test
    void aRefusalIsInTheLogFileAndOnStandardError() throws IOException {
        Path log = directory.resolve("log");
        Path file = Files.createFile(directory.resolve("file"));

        Shell.Result result = run(Program.AKKAD.environment(), "--log-outputs=" + log, "--data-dir=" + file);

        assertThat(result.exit()).isEqualTo(ExitCode.STARTUP);
        assertThat(result.stderr()).contains("is not a directory").hasLineCount(1);
        assertThat(log).content().contains("\"level\":\"fatal\"", "is not a directory");
    }

    @Test
    void anExhaustedHeapIsReportedOnStandardError() throws IOException {
        Path settings = directory.resolve("larger-than-the-heap.yaml");
        try (RandomAccessFile sparse = new RandomAccessFile(settings.toFile(), "rw")) {
            sparse.setLength(128 << 20);
        }

        Shell.Result result = run(Map.of("AKKAD_JAVA_OPTS", "-Xmx64m"), "--config-file=" + settings);

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.stderr()).contains("OutOfMemoryError");
    }

    @Test
    void aJvmThatCannotStartSaysSoOnStandardError() {
        Shell.Result result = run(Map.of("AKKAD_JAVA_OPTS", "-Xmx1k"));

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.stderr()).contains("Too small maximum heap");
    }

    private static Shell.Result run(Map<String, String> environment, String... flags) {
        try (TestCluster cluster = TestCluster.create(Program.AKKAD, 1, flags)) {
            return Shell.run(LIMIT, environment, cluster.member(0).command(cluster.initialCluster()));
        }
    }

    private static void awaitSuccess(TestCluster cluster, String... command) {
        Eventually.holds(
                String.join(" ", command),
                LIMIT,
                () -> cluster.etcdctl(0).run(command).exit() == 0);
    }
}
