package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that cannot start exits with a one-line error, and leaves its data directory as it was. */
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@SharesTheMachine
@AsProcesses
final class RefusedStartIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static final int LOG_WRITES = 60;

    @Test
    @Group.Lifecycle
    void aSecondProcessDoesNotGetTheDirectory() throws IOException {
        assumeTrue(Program.underTest() == Program.AKKAD, "etcd waits for the lock instead");
        try (TestCluster cluster = TestCluster.of(1);
                TestCluster other = TestCluster.create(1)) {
            cluster.client(0).execute(Action.Write.put("k", "v"), Duration.ofSeconds(20));
            ClusterMember owner = cluster.member(0);
            // A flag given later wins.
            other.member(0).flags("--data-dir=" + owner.dataDirectory());

            // While the owner is paused, any change was written by the second process.
            owner.pause();
            SortedMap<Path, String> before = FileTree.hashes(owner.dataDirectory());
            assertRefused(
                    other,
                    ExitCode.STARTUP,
                    "data directory " + owner.dataDirectory() + "/member is in use by another process");
            assertThat(FileTree.hashes(owner.dataDirectory())).isEqualTo(before);
            owner.resume();
            assertThat(cluster.etcdctl().run("get", "k", "--print-value-only").ok())
                    .isEqualTo("v");
        }
    }

    @Test
    @AlsoOnEtcd
    @Group.Lifecycle
    void anOccupiedPortIsNamedAndNothingWritten() throws IOException {
        for (boolean peerPort : new boolean[] {false, true}) {
            try (TestCluster cluster = TestCluster.create(1)) {
                ClusterMember member = cluster.member(0);
                int port = URI.create(peerPort ? member.peerUrl() : member.clientUrl())
                        .getPort();
                try (ServerSocket occupied = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                    assertRefused(cluster, ExitCode.STARTUP, Integer.toString(occupied.getLocalPort()));
                }
                assertNothingWritten(member.dataDirectory());
            }
        }
    }

    @Test
    @AlsoOnEtcd
    void anUnknownFlagIsNamedAndNothingWritten() throws IOException {
        try (TestCluster cluster = TestCluster.create(1, "--no-such-flag=1")) {
            assertRefused(cluster, ExitCode.FLAGS, "no-such-flag");
            assertNothingWritten(cluster.member(0).dataDirectory());
        }
    }

    @Test
    void contradictingFlagsAreRefused() throws IOException {
        try (TestCluster cluster = TestCluster.create(1, "--heartbeat-interval=500", "--election-timeout=1000")) {
            assertRefused(cluster, ExitCode.FLAGS, "election-timeout");
            assertNothingWritten(cluster.member(0).dataDirectory());
        }
    }

    @Test
    void aForeignDirectoryIsLeftAlone() throws IOException {
        assumeTrue(Program.underTest() == Program.AKKAD, "etcd does not look");
        try (TestCluster cluster = TestCluster.create(1)) {
            Path directory = cluster.member(0).dataDirectory();
            Files.createDirectories(directory.resolve("member"));
            Files.writeString(directory.resolve("member/notes.txt"), "mine");

            SortedMap<Path, String> before = FileTree.hashes(directory);
            assertRefused(
                    cluster,
                    ExitCode.STARTUP,
                    "data directory " + directory + " is not akkad's: it holds member/notes.txt");
            assertThat(FileTree.hashes(directory)).isEqualTo(before);
        }
    }

    /** etcd ends with 1 when its log is damaged and panics, which is 2, when its store is. */
    @Test
    @Group.Disk
    void aDamagedDirectoryIsNamedAndLeftAsItIs() throws IOException {
        assumeTrue(Program.underTest() == Program.AKKAD, "another layout");
        try (TestCluster cluster = TestCluster.of(1)) {
            ClusterMember member = cluster.member(0);
            fillTables(cluster);
            // A start begins a new segment of the journal.
            assertThat(member.terminate(LIMIT)).isZero();
            cluster.start(0);
            fillLogs(cluster);
            assertThat(member.terminate(LIMIT)).isZero();

            Path sound = cluster.directory().resolve("sound");
            FileTree.copy(member.dataDirectory(), sound);
            for (String name : List.of("\\d+\\.log", "\\d+\\.sst", "catalog")) {
                for (boolean isLost : List.of(false, true)) {
                    FileTree.replace(sound, member.dataDirectory());
                    Path file = FileTree.largest(member.dataDirectory(), name);
                    if (isLost) {
                        Files.delete(file);
                    } else {
                        FileTree.flipByteInTheMiddle(file);
                    }
                    SortedMap<Path, String> before = FileTree.hashes(member.dataDirectory());

                    assertRefused(cluster, ExitCode.DISK, member.dataDirectory().toString());
                    assertThat(FileTree.hashes(member.dataDirectory()))
                            .as("%s, lost: %s", name, isLost)
                            .isEqualTo(before);
                }
            }
            FileTree.replace(sound, member.dataDirectory());
            cluster.start(0);
            assertThat(cluster.etcdctl()
                            .run("get", "log", "--prefix", "--keys-only")
                            .lines())
                    .filteredOn(line -> line.startsWith("log"))
                    .hasSize(LOG_WRITES);
        }
    }

    private static void fillTables(TestCluster cluster) {
        String large = "x".repeat(1_000_000);
        for (int i = 0; i < 10; i++) {
            cluster.client(0).execute(Action.Write.put("table" + i, large), Duration.ofSeconds(20));
        }
    }

    private static void fillLogs(TestCluster cluster) {
        for (int i = 0; i < LOG_WRITES; i++) {
            cluster.client(0).execute(Action.Write.put("log" + i, "x".repeat(100)), Duration.ofSeconds(20));
        }
        // Damage to a log's last record looks like a torn write, so the store must write once more. A snapshot waits
        // for the write that it is gathering.
        cluster.etcdctl()
                .run(
                        "snapshot",
                        "save",
                        cluster.directory().resolve("flushed.db").toString())
                .ok();
        cluster.etcdctl().run("put", "last", "x").ok();
    }

    @Test
    @AlsoOnEtcd
    void versionAndHelpStartNoMember() {
        Program program = Program.underTest();
        Shell.Result version = Shell.run(LIMIT, program.environment(), List.of(program.executable() + "", "--version"));
        Shell.Result help = Shell.run(LIMIT, program.environment(), List.of(program.executable() + "", "--help"));

        assertThat(version.ok()).startsWith("etcd Version: " + program.version());
        assertThat(help.exit()).isZero();
        assertThat(help.stdout() + help.stderr()).contains("--initial-cluster");
    }

    /** The only member of this cluster must refuse to start, with a one-line error. */
    private static void assertRefused(TestCluster cluster, int exit, String reason) {
        Program program = Program.underTest();
        Shell.Result result =
                Shell.run(LIMIT, program.environment(), cluster.member(0).command(cluster.initialCluster()));

        assertThat(result.exit()).as("%s", result).isEqualTo(exit);
        assertThat(result.stdout() + result.stderr()).contains(reason);
        if (program == Program.AKKAD) {
            assertThat(result.stderr().lines().filter(line -> !line.contains("\"level\":\"info\"")))
                    .as("%s", result)
                    .hasSize(1);
        }
    }

    private static void assertNothingWritten(Path directory) throws IOException {
        if (Program.underTest() == Program.AKKAD) {
            assertThat(directory).doesNotExist();
        }
    }
}
