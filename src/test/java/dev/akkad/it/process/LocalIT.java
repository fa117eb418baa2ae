package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/akkad local}: a whole cluster as one process. */
@Timeout(value = 540, unit = TimeUnit.SECONDS)
@Group.Lifecycle
@SharesTheMachine
final class LocalIT {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);
    private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(60);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeEach
    void onlyAkkadHasIt() {
        assumeTrue(Program.underTest() == Program.AKKAD);
    }

    @Test
    void aPairIsHealthyAgainAfterAStopAndKeepsItsWitness() {
        int basePort = Ports.freePairs(2);
        for (int start = 1; start <= 2; start++) {
            try (LocalProcess local = LocalProcess.start(directory, basePort, "--pair")) {
                local.awaitReady(2);
                Etcdctl both = new Etcdctl(local.endpoints(2));
                both.run("put", "k" + start, "v").ok();
                assertThat(both.run("get", "k1").ok()).contains("v");
                for (int port : List.of(basePort, basePort + 10)) {
                    Eventually.holds(
                            "the pair is healthy",
                            () -> HttpPage.get("http://127.0.0.1:" + port + "/metrics")
                                    .body()
                                    .contains("akkad_pair_state{state=\"healthy\"} 1"));
                }
                assertThat(local.terminate(STOP_LIMIT)).isEqualTo(ExitCode.STOPPED);
                assertThat(local.leftOutsideItsData()).isEmpty();
            }
        }
        try (LocalProcess plain = LocalProcess.start(directory, basePort, "--members=2")) {
            assertThat(plain.awaitExit(REFUSAL_LIMIT)).isEqualTo(ExitCode.STARTUP);
            assertThat(plain.stderr()).contains("with --pair");
        }
    }

    @ParameterizedTest(name = "{0} members")
    @ValueSource(ints = {1, 3, 7})
    void servesUntilItIsAskedToStop(int members) throws IOException {
        int basePort = Ports.freePairs(members);
        try (LocalProcess local =
                LocalProcess.start(directory.resolve("a"), basePort, "--members", Integer.toString(members))) {
            local.awaitReady(members);
            assertThat(local.stdout()).containsPattern("(?m)^page: http://127.0.0.1:\\d+$");
            assertThat(local.stdout().lines().filter(line -> line.startsWith("endpoints: ")))
                    .containsExactly(
                            "endpoints: http://" + local.endpoints(members).replace(",", ",http://"));
            for (int i = 0; i < members; i++) {
                assertThat(new Etcdctl(local.endpoint(i))
                                .run("put", "k" + i, "v")
                                .ok())
                        .isEqualTo("OK");
            }
            Etcdctl all = new Etcdctl(local.endpoints(members));
            assertThat(all.run("get", "k", "--prefix", "--keys-only").lines())
                    .filteredOn(line -> !line.isEmpty())
                    .hasSize(members);
            assertThat(all.run("endpoint", "health").exit()).isZero();
            assertThat(all.run("member", "list").lines())
                    .hasSize(members)
                    .allMatch(line -> line.contains(", started, "));

            assertThat(local.terminate(STOP_LIMIT)).isEqualTo(ExitCode.STOPPED);
            assertThat(local.leftOutsideItsData()).isEmpty();
        }
        try (LocalProcess again = LocalProcess.start(directory.resolve("a"), basePort, "--members=" + members)) {
            again.awaitReady(members);
            assertThat(new Etcdctl(again.endpoint(members - 1))
                            .run("get", "k0", "--print-value-only")
                            .ok())
                    .isEqualTo("v");
            assertThat(again.terminate(STOP_LIMIT)).isEqualTo(ExitCode.STOPPED);
        }
    }

    @ParameterizedTest(name = "{0} members")
    @ValueSource(strings = {"0", "8", "-1", "three"})
    void anotherNumberOfMembersIsRefused(String members) {
        try (LocalProcess local =
                LocalProcess.start(directory.resolve("a"), Ports.freePairs(1), "--members", members)) {
            assertThat(local.awaitExit(REFUSAL_LIMIT)).isEqualTo(ExitCode.FLAGS);
            assertThat(local.stderr().lines())
                    .containsExactly("invalid value \"" + members + "\" for flag -members (expected: 1..7)");
            assertThat(local.stdout()).isEmpty();
            assertThat(local.dataDirectory()).doesNotExist();
        }
    }

    @Test
    void aSecondInstanceOnTheSamePortsIsRefusedAndWritesNothing() {
        int basePort = Ports.freePairs(3);
        try (LocalProcess first = LocalProcess.start(directory.resolve("a"), basePort);
                LocalProcess second = start(first, directory.resolve("b"), basePort)) {
            assertThat(second.awaitExit(REFUSAL_LIMIT)).isEqualTo(ExitCode.STARTUP);
            assertThat(second.stderr().lines())
                    .singleElement()
                    .asString()
                    .contains("\"level\":\"fatal\"", "bind: address already in use");
            assertThat(second.dataDirectory()).doesNotExist();
            assertThat(second.leftOutsideItsData()).isEmpty();
            assertThat(new Etcdctl(first.endpoints(3)).run("put", "k", "v").ok())
                    .isEqualTo("OK");
        }
    }

    @Test
    void aPageWhosePortIsTakenIsNotAnnounced() throws IOException {
        int basePort = Ports.freePairs(1);
        try (ServerSocket taken = new ServerSocket(basePort + 3, 1, InetAddress.getLoopbackAddress());
                LocalProcess local = LocalProcess.start(directory.resolve("a"), basePort, "--members=1")) {
            local.awaitReady(1);

            Eventually.holds(
                    "it warns",
                    () -> local.stderr().contains("cannot serve the page at http://127.0.0.1:" + taken.getLocalPort()));
            assertThat(local.stdout()).contains("endpoints: ").doesNotContain("page: ");
        }
    }

    private static LocalProcess start(LocalProcess afterThis, Path root, int basePort) {
        afterThis.awaitReady(3);
        return LocalProcess.start(root, basePort);
    }

    @Test
    void dataOfADifferentClusterSizeIsRefused() throws IOException {
        int basePort = Ports.freePairs(3);
        try (LocalProcess first = LocalProcess.start(directory.resolve("a"), basePort, "--members=1")) {
            first.awaitReady(1);
            first.terminate(STOP_LIMIT);
            var before = FileTree.hashes(first.dataDirectory());
            try (LocalProcess second = LocalProcess.start(directory.resolve("a"), basePort, "--members=3")) {
                assertThat(second.awaitExit(REFUSAL_LIMIT)).isEqualTo(ExitCode.STARTUP);
                assertThat(second.stderr().lines())
                        .singleElement()
                        .asString()
                        .contains("holds another cluster", "choose another --data-dir");
                assertThat(FileTree.hashes(first.dataDirectory())).isEqualTo(before);
            }
        }
        assertThat(List.of(directory.toFile().list())).containsExactly("a");
        assertThat(Files.exists(directory.resolve("a/data/n2"))).isFalse();
    }
}
