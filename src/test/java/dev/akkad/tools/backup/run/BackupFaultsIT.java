package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.faults.FullDisk;
import dev.akkad.it.faults.SmallVolume;
import dev.akkad.tools.backup.Spans;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running backup whose storage, cluster or process fails. */
@AlsoOnEtcd
@Group.Backup
@SharesTheMachine
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@AsProcesses
final class BackupFaultsIT {
    private static final RunningBackup.Fault AWAY = name -> {
        throw new IOException("the storage is away");
    };
    private static final RunningBackup.Fault NONE = name -> {};
    private static final String MEGABYTE = "x".repeat(1 << 20);
    private static final Duration SOON = Duration.ofMillis(50);
    private static final Duration NEVER = Duration.ofHours(1);

    @Test
    void theWatchPausesWhileTheStorageIsAwayAndLeavesNoGap() {
        try (Subject subject = new Subject(TestCluster.of(1));
                RunningBackup backup = new RunningBackup(subject)) {
            backup.awaitCaughtUp();
            backup.fault(AWAY);
            IntStream.range(0, 80).forEach(i -> subject.put("k", MEGABYTE));
            backup.awaitLog("the watch pauses");
            backup.awaitLog("upload failed, retrying: the storage is away");
            assertThat(backup.metric("revision")).isEqualTo(1);

            backup.fault(NONE);

            backup.awaitCaughtUp();
            assertThat(subject.assertRestorable()).hasSize(1);
        }
    }

    @Test
    void aCompactionWhileTheStorageIsAwayKeepsWhatHadArrived() {
        try (Subject subject = new Subject(TestCluster.of(1));
                RunningBackup backup = new RunningBackup(subject)) {
            backup.awaitCaughtUp();
            backup.fault(AWAY);
            IntStream.range(0, 100).forEach(i -> subject.put("k", MEGABYTE));
            backup.awaitLog("the watch pauses");
            IntStream.range(0, 3000).forEach(i -> subject.put("k", "")); // more than any buffer of the watch
            subject.compact(subject.revision());

            backup.fault(NONE);

            backup.awaitCaughtUp();
            assertThat(backup.log()).contains("has been compacted", "generation 2 begins");
            assertThat(subject.assertRestorable())
                    .hasSize(3)
                    .element(1)
                    .asString()
                    .startsWith("gap: revisions");
            assertThat(akkadutl("hashkv", subject.restore("--rev=60")).ok()).endsWith(", 60, -1");
        }
    }

    @Test
    void changesFlowWhileASnapshotsUploadHangs() {
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (Subject subject = new Subject(TestCluster.of(1));
                RunningBackup backup = new RunningBackup(subject, SOON, Duration.ofSeconds(1))) {
            backup.awaitCaughtUp();
            backup.fault(name -> {
                if (name.endsWith(".db.gz")) {
                    hanging.complete(null);
                    released.join();
                }
            });
            subject.put("k", "");
            Eventually.holds("a snapshot hangs", Subject.LIMIT, hanging::isDone);
            subject.putMany("long key ".repeat(100), 4000);
            subject.deletePrefix("long"); // one revision in several fragments

            backup.awaitCaughtUp();

            assertThat(subject.assertRestorable()).hasSize(1);
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aFullDiskIsNamedAndGetsNoPartialObject() throws IOException {
        try (Subject subject = new Subject(TestCluster.of(1));
                SmallVolume volume = FullDisk.volume(
                        subject.cluster(), subject.cluster().directory().resolve("volume"));
                RunningBackup backup = new RunningBackup(
                        subject, Files.createSymbolicLink(subject.target(), volume.inside()), SOON, NEVER)) {
            backup.awaitCaughtUp();
            volume.leave(8192);
            subject.put("k", new BigInteger(400_000, new Random(1)).toString(32));
            backup.awaitLog("No space left on device");
            akkadutl("backup", "verify", subject.target()).ok();

            volume.free();

            backup.awaitCaughtUp();
            assertThat(subject.assertRestorable()).hasSize(1);
        }
    }

    @Test
    void retentionFreesAFullDiskWhileUploadsWait() throws IOException {
        try (Subject subject = new Subject(TestCluster.of(1));
                SmallVolume volume = FullDisk.volume(
                        subject.cluster(), subject.cluster().directory().resolve("volume"))) {
            Files.createSymbolicLink(subject.target(), volume.inside());
            String value = new BigInteger(400_000, new Random(1)).toString(32);
            subject.put("k", value);
            for (int i = 0; i < 10; i++) {
                subject.put("count", "");
                subject.backUpOnce("--full-interval=1ms", "--verify-interval=1ms");
            }
            volume.leave(8192);
            subject.put("k", value);

            try (Etcdctl.Running run = subject.cluster()
                    .etcdctl()
                    .akkadctl()
                    .start("backup", "run", subject.target().toString(), "--keep-changes=0s", "--full-interval=1ms")) {
                Eventually.holds(
                        "a snapshot fits",
                        Subject.LIMIT,
                        () -> run.output().contains("stored a snapshot of revision 13"));
            }

            subject.assertRestorable();
        }
    }

    @Test
    void aMemberWithoutAMajorityYieldsNothingAndAnotherTakesOver() throws IOException {
        TestCluster cluster = TestCluster.of(3);
        try (Subject subject = new Subject(cluster)) {
            subject.backUpOnce();
            Map<Path, String> before = FileTree.hashes(subject.target());
            cluster.member(1).kill();
            cluster.member(2).kill();

            Shell.Result refused = subject.akkadctl(
                    "backup", "run", subject.target(), "--once", "--full-interval=1ms", "--command-timeout=300ms");

            assertThat(refused.exit()).isEqualTo(1);
            assertThat(FileTree.hashes(subject.target())).isEqualTo(before);
            cluster.startAll();
            try (RunningBackup backup = new RunningBackup(subject)) {
                backup.awaitCaughtUp();
                cluster.member(0).kill();
                subject.put("k", "");
                backup.awaitCaughtUp();
            }
            assertThat(subject.assertRestorable()).hasSize(1);
        }
    }

    @Test
    void aDownloadOutlastsTheLossOfTheLeader() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        TestCluster cluster = TestCluster.of(3);
        try (Subject subject = new Subject(cluster);
                RunningBackup backup = new RunningBackup(subject)) {
            backup.awaitLog("verified");
            IntStream.range(0, 30).forEach(i -> subject.put("k", MEGABYTE)); // more than the connection buffers
            backup.whileDownloading(() -> {
                begun.complete(null);
                released.join();
            });
            subject.akkadctl("role", "add", "needs-a-snapshot").ok();
            Eventually.holds("a download has begun", Subject.LIMIT, begun::isDone);

            cluster.member(1).pause();
            cluster.member(2).pause();
            backup.awaitLog("watch failed");
            cluster.member(1).resume();
            cluster.member(2).resume();
            backup.awaitLog("watch works again");
            released.complete(null);

            backup.awaitLog("stored a snapshot of revision 31");
            assertThat(backup.log()).containsOnlyOnce("taking a snapshot: users or roles have changed");
            assertThat(subject.assertRestorable()).hasSize(1);
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aWipedTargetIsFilledAgain() throws IOException {
        try (Subject subject = new Subject(TestCluster.of(1));
                RunningBackup backup = new RunningBackup(subject)) {
            backup.awaitLog("verified");

            Files.move(
                    subject.target().resolve("000001"),
                    subject.cluster().directory().resolve("gone"));

            backup.awaitLog("snapshot works again");
            assertThat(backup.log()).contains("000001/start.gz is missing");
            subject.assertRestorable();
        }
    }

    @Test
    void anOwnerThatIsDisplacedOnPurposeExits() {
        try (Subject subject = new Subject(TestCluster.of(1));
                RunningBackup backup = new RunningBackup(subject)) {
            backup.awaitCaughtUp();

            Shell.Result other = Tools.akkadctl(
                    TestCluster.of(1).endpoints(), "backup", "run", subject.target(), "--once", subject.takeOverFlag());

            assertThat(other.stderr()).contains("generation 2 begins", "the cluster id was");
            backup.awaitLog("Error: another cluster is backed up to");
        }
    }

    @Test
    void twoClustersThatTakeTurnsAreBackedUpButFail() {
        try (Subject subject = new Subject(TestCluster.of(1));
                Subject clone = new Subject(TestCluster.of(1))) {
            String other = clone.cluster().endpoints();
            subject.put("shared", "");
            subject.backUpOnce();
            clone.restartFrom(subject.restore());
            Tools.akkadctl(other, "backup", "run", subject.target(), "--once").ok();
            subject.put("k", "");

            for (String endpoints : List.of(
                    subject.cluster().endpoints(), other, subject.cluster().endpoints())) {
                Shell.Result result = Tools.akkadctl(endpoints, "backup", "run", subject.target(), "--once");

                assertThat(result.stderr()).contains("backed up to revision", "Error: another cluster is backed up to");
                assertThat(result.exit()).isEqualTo(1);
            }

            subject.assertRestorable();
            assertThat(subject.backUpOnce()).contains("generation 5 continues");
        }
    }

    @Test
    void twoProgramsThatAreKilledLeaveNoGap() {
        Random random = new Random(1);
        try (Subject subject = new Subject(TestCluster.of(1))) {
            Supplier<Etcdctl.Running> start = () -> subject.cluster()
                    .etcdctl()
                    .akkadctl()
                    .start(
                            "backup",
                            "run",
                            subject.target().toString(),
                            "--changes-interval=20ms",
                            "--full-interval=2s");
            Deque<Etcdctl.Running> programs = new ArrayDeque<>(List.of(start.get(), start.get()));
            for (int kill = 0; kill < 2 * Integer.getInteger("akkad.backup.kills", 4); kill++) {
                Eventually.holds(
                        "both programs work",
                        Subject.LIMIT,
                        () -> programs.stream()
                                .allMatch(program -> program.output().contains("generation 1")));
                IntStream.range(0, random.nextInt(300)).forEach(i -> subject.writeRandomly(random));
                try (Etcdctl.Running killed = programs.remove()) {
                    assertThat(killed.isAlive()).as(killed.output()).isTrue();
                    killed.process().destroyForcibly();
                }
                programs.add(start.get());
            }
            programs.removeLast().close();
            Eventually.holds(
                    "there is a snapshot",
                    Subject.LIMIT,
                    () -> akkadutl("backup", "list", subject.target()).exit() == 0);
            try (Etcdctl.Running last = programs.remove()) {
                subject.put("just before the signal", "");
                last.process().destroy();
                assertThat(last.process().onExit().join().exitValue())
                        .as(last.output())
                        .isZero();
                assertThat(last.output()).contains("stopped after revision");
            }

            assertThat(subject.assertRestorable()).singleElement().asString().startsWith("generation 1:");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"start.gz", "full-", "changes-", ".gz"})
    void archivedObjectsBlockNeitherNewBackupsNorTheList(String part) throws IOException {
        try (Subject subject = new Subject(TestCluster.of(1))) {
            subject.backUpOnce();
            subject.put("old", "");
            subject.backUpOnce();
            Set<String> archived = new DirectoryStorage(subject.target())
                    .list().keySet().stream()
                            .filter(name -> name.contains(part))
                            .collect(Collectors.toSet());

            try (RunningBackup backup = new RunningBackup(subject, subject.target(), SOON, SOON, archived)) {
                backup.awaitLog("stored a snapshot");
                long revision = subject.put("new", "");
                backup.awaitCaughtUp();

                Spans listed = backup.list();
                assertThat(listed.damage()).isEmpty();
                assertThat(listed.spans()).last().extracting(Spans.Span::last).isEqualTo(revision);
            }
        }
    }

    /** etcd and akkad send it in fragments. */
    @Test
    void aRevisionOfManyDeletionsIsStored() {
        try (Subject subject = new Subject(TestCluster.of(1))) {
            subject.putMany("k/", Integer.getInteger("akkad.backup.deletions", 50_000));
            try (RunningBackup backup = new RunningBackup(subject)) {
                backup.awaitCaughtUp();

                subject.deletePrefix("k/");

                backup.awaitCaughtUp();
                assertThat(subject.assertRestorable()).hasSize(1);
            }
        }
    }
}
