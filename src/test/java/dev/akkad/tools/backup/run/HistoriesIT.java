package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.backup.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a backup does when the cluster's history, or a part of its own, is gone. */
@AlsoOnEtcd
@Group.Backup
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@AsProcesses
final class HistoriesIT {
    private Subject subject;

    @BeforeEach
    void start() {
        subject = new Subject(TestCluster.of(1, "--bcrypt-cost=4"));
    }

    @AfterEach
    void stop() {
        subject.close();
    }

    @Test
    void afterALostDiskARestoreAsksAndThenSaysWhatItHolds() {
        subject.putMany("k", 5);
        subject.backUpOnce();
        subject.wipe();
        subject.backUpOnce(subject.takeOverFlag());

        Shell.Result asked = restore();

        assertThat(asked.exit()).isEqualTo(1);
        assertThat(asked.stderr())
                .contains("generation 1 ends with revision 2", "generation 2 ends with revision 1", "--generation");
        assertThat(restore("--generation=1").stderr())
                .contains("it has 5 keys, as of 2", "it holds revision 2 of generation 1");
    }

    @Test
    void aGenerationThatLostItsSnapshotFailsEveryCommand() throws IOException {
        subject.backUpOnce();
        subject.put("k", "");
        subject.compact(subject.put("k", ""));
        subject.backUpOnce();
        subject.put("k", "");
        subject.backUpOnce();
        Storage storage = new DirectoryStorage(subject.target());
        for (String name : storage.list().keySet()) {
            if (name.startsWith("000002/full-")) {
                storage.delete(name);
            }
        }

        for (Shell.Result result : List.of(
                restore(),
                akkadutl("backup", "list", subject.target()),
                akkadutl("backup", "verify", subject.target()))) {
            assertThat(result.stderr()).contains("generation 2 has no snapshot");
            assertThat(result.exit()).isEqualTo(1);
        }
    }

    /** etcd's proxy keeps the connection and the watch, and the new cluster has the old one's id. */
    @Test
    void aClusterThatIsReplacedBehindAProxyBeginsAGeneration() throws IOException {
        subject.put("base", "");
        subject.backUpOnce();
        Path early = Files.move(subject.restore(), subject.cluster().directory().resolve("early.db"));
        String proxy = "127.0.0.1:" + Ports.free(1).get(0);
        Path directory = subject.cluster().directory();
        Process process = Leftovers.launch(new ProcessBuilder(
                        Judges.etcd().toString(),
                        "grpc-proxy",
                        "start",
                        "--endpoints=" + subject.cluster().member(0).endpoint(),
                        "--listen-addr=" + proxy,
                        "--data-dir=" + directory.resolve("proxy"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("proxy.log").toFile()));
        try {
            RunningCommand backup = new RunningCommand(
                    proxy, "backup", "run", subject.target(), "--changes-interval=50ms", "--command-timeout=60s");
            backup.awaitOutput("generation 1 continues");
            IntStream.range(0, 3).forEach(i -> subject.put("abandoned/" + i, ""));
            backup.await("the writes are stored", () -> restore().stderr().contains("revision 5 of generation 1"));

            subject.restartFrom(early);
            IntStream.range(0, 5).forEach(i -> subject.put("new/" + i, ""));

            backup.await("the new history is stored", () -> restore().stderr().contains("revision 7 of generation 2"));
            assertThat(backup.stop()).isZero();
            subject.assertRestorable();
        } finally {
            Shell.destroy(process);
        }
    }

    @Test
    void withoutTheRightToDeleteAnotherCommandPrunesAndSparesAPin() {
        subject.backUpOnce();
        long pinned = subject.put("k", "before the upgrade");
        subject.backUpOnce();
        assertThat(akkadutl("backup", "pin", subject.target()).ok()).isEqualTo("pinned revision 2 of generation 1");
        for (int i = 0; i < 3; i++) {
            subject.put("k", "");
            assertThat(subject.backUpOnce("--no-delete", "--full-interval=1ms", "--verify-interval=1ms"))
                    .doesNotContain("deleted");
        }
        assertThat(prune("--dry-run")).contains("changes-0000000000000000003.gz", "would delete");
        restore("--rev=3").ok();

        assertThat(prune()).startsWith("deleted expired objects");

        assertThat(restore("--rev=3").exit()).isEqualTo(1);
        restore("--rev=" + pinned).ok();
        subject.assertRestorable();
        assertThat(akkadutl("backup", "list", subject.target()).stderr()).contains("pinned: revision 2");
        akkadutl("backup", "unpin", subject.target(), pinned).ok();
        prune();
        assertThat(subject.assertRestorable()).singleElement().asString().contains("revisions 5 to 5");
    }

    @Test
    void theHealthEndpointFailsWhileNothingIsStored() {
        String url = "http://127.0.0.1:" + Ports.free(1).get(0);
        RunningCommand backup = new RunningCommand(
                subject.cluster().endpoints(),
                "backup",
                "run",
                subject.target(),
                "--changes-interval=50ms",
                "--stale-after=3s",
                "--listen-metrics-url=" + url);
        backup.awaitOutput("stored a snapshot");
        backup.await("it is healthy", () -> HttpPage.get(url + "/health").status() == 200);

        subject.cluster().member(0).kill();
        backup.await("it is not", () -> HttpPage.get(url + "/health").status() == 503);

        subject.cluster().start(0);
        backup.await("it is healthy again", () -> HttpPage.get(url + "/health").status() == 200);
    }

    private String prune(String... flags) {
        return akkadutl(Stream.concat(
                                Stream.of("backup", "prune", subject.target(), "--keep-changes=0s", "--keep-daily=0"),
                                Stream.of(flags))
                        .toArray())
                .ok();
    }

    private Shell.Result restore(String... flags) {
        Path file = subject.cluster().directory().resolve("out.db");
        return akkadutl(Stream.concat(Stream.of("backup", "restore", subject.target(), file), Stream.of(flags))
                .toArray());
    }
}
