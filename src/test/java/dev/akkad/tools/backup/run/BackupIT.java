package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups of a real member, restored and compared with it. */
@AlsoOnEtcd
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class BackupIT {
    private static final long SMALL_HEAP_BYTES = 160 << 20;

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
    @Group.Backup
    void randomRevisionsRestoreWithTheClustersHash() {
        Random random = new Random(1);
        Map<Long, String> hashes = new TreeMap<>();
        for (int round = 0; round < 5; round++) {
            try (RunningBackup backup = new RunningBackup(subject, Duration.ofMillis(50), Duration.ofSeconds(1))) {
                backup.awaitCaughtUp();
                for (int i = 0; i < 20; i++) {
                    IntStream.range(0, random.nextInt(30)).forEach(unused -> subject.writeRandomly(random));
                    hashes.put(subject.put("sample", ""), subject.hash());
                }
                subject.put("later", "");
                backup.awaitCaughtUp();
            }
            subject.compact(subject.revision() - random.nextInt(5));
            subject.put("later", "");
        }

        assertThat(akkadutl("backup", "list", subject.target()).lines()).hasSize(1);
        assertThat(akkadutl("backup", "verify", subject.target()).ok()).doesNotEndWith("hashes: 0");
        hashes.forEach((revision, hash) -> {
            Path file = subject.restore("--rev", revision);
            assertThat(akkadutl("hashkv", file).ok()).isEqualTo(hash);
            assertThat(Subject.etcdutl("snapshot", "status", file)).contains(", " + revision + ", ");
            if (!Judges.isEtcd35()) { // which has no hashkv
                assertThat(Subject.etcdutl("hashkv", file)).isEqualTo(hash);
            }
        });
    }

    @Test
    @Group.Backup
    void aRestoreDropsWhatTheClusterHasCompactedSinceTheSnapshot() throws IOException {
        subject.put("deleted", "x".repeat(500_000));
        subject.put("replaced", "x".repeat(500_000));
        subject.backUpOnce();
        subject.put("replaced", "");
        long deleted = subject.deletePrefix("deleted");
        subject.put("a", "");
        subject.backUpOnce();
        subject.compact(deleted);
        subject.put("b", "");
        subject.backUpOnce();

        assertThat(subject.assertRestorable()).hasSize(1);
        if (Program.underTest() != Program.ETCD) { // whose pages have no fixed order
            assertThat(catalog().all(Kind.INDEX)).hasSize(1);
        }
        assertThat(Files.size(subject.restore())).isLessThan(100_000);
    }

    @Test
    @Group.Backup
    void aStoreThatIsLargerThanTheHeapIsBackedUpAndRestored() throws IOException {
        int keys = 100_000;
        Path file = subject.cluster().directory().resolve("out.db");
        Object[] backUp = {
            "bin/akkadctl", "--endpoints", subject.cluster().endpoints(), "backup", "run", subject.target(), "--once"
        };
        Random random = new Random(1);
        putLargeValues(keys, random);
        runOnASmallHeap(backUp);
        // Not through the subject, which repeats a call after five seconds: etcd can take longer for so many keys.
        subject.akkadctl("compaction", subject.revision(), "--physical", "--command-timeout=60s")
                .ok();
        putLargeValues(keys / 20, random);
        runOnASmallHeap(backUp);

        runOnASmallHeap("bin/akkadutl", "backup", "restore", subject.target(), file);

        assertThat(Files.size(file)).isGreaterThan(SMALL_HEAP_BYTES);
        assertThat(akkadutl("hashkv", file).ok()).isEqualTo(subject.hash());
    }

    /** Of random bytes, so that the backup cannot compress them. */
    private void putLargeValues(int keys, Random random) {
        byte[] value = new byte[2048];
        for (int from = 0; from < keys; from += 100) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int key = from; key < from + 100; key++) {
                random.nextBytes(value);
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8("/registry/secrets/default/" + key))
                        .setValue(ByteString.copyFrom(value));
            }
            subject.call(KvCalls.TXN, txn);
        }
    }

    private static void runOnASmallHeap(Object... command) {
        Shell.run(
                        Duration.ofMinutes(4),
                        Map.of("AKKAD_JAVA_OPTS", "-Xmx" + SMALL_HEAP_BYTES, "AKKAD_NO_BUILD", "1"),
                        Stream.of(command).map(Object::toString).toList())
                .ok();
    }

    @Test
    @Group.Backup
    void aKeyLeasedAfterTheSnapshotExpiresAfterARestoreAndAlarmsAreGone() {
        subject.call(
                MaintenanceCalls.ALARM,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setAlarm(AlarmType.NOSPACE)
                        .setMemberID(1));
        subject.backUpOnce();
        subject.akkadctl("alarm", "disarm").ok();
        long lasting = subject.grant(3600);
        subject.put("lasting", "", lasting);
        long revision = subject.put("brief", "", subject.grant(5));
        subject.backUpOnce();
        Path file = subject.restore("--rev", revision);
        Subject.etcdutl(
                "snapshot",
                "restore",
                file,
                "--data-dir",
                subject.cluster().directory().resolve("by-etcdutl"));

        subject.restartFrom(file);

        assertThat(subject.akkadctl("get", "brief", "--rev", revision).ok()).isEqualTo("brief");
        Eventually.holds(
                "the lease expires",
                Duration.ofSeconds(90),
                () -> subject.keys().keySet().equals(Set.of("lasting")));
        assertThat(subject.akkadctl("lease", "timetolive", Long.toHexString(lasting))
                        .ok())
                .contains("TTL(3600s)");
        assertThat(subject.akkadctl("alarm", "list").ok()).isEmpty();
    }

    @Test
    @Group.Backup
    void aChangeOfUsersTakesASnapshotAndOnlyRootMayBackUp() throws IOException {
        subject.backUpOnce();
        assertThat(subject.backUpOnce()).doesNotContain("snapshot");
        subject.akkadctl("user", "add", "root:secret-1").ok();
        subject.akkadctl("user", "add", "guest:secret-2").ok();
        subject.akkadctl("user", "grant-role", "root", "root").ok();
        assertThat(subject.backUpOnce()).contains("users or roles have changed");
        subject.akkadctl("auth", "enable").ok();

        assertThat(subject.backUpOnce("--user=root:secret-1"))
                .contains("users or roles have changed")
                .doesNotContain("secret-");
        for (String user : List.of("guest:secret-2", "root:secret-3", "")) {
            assertFails(subject.akkadctl("backup", "run", subject.target(), "--user=" + user), "needs the root role");
        }
        assertThat(catalog().all(Kind.CHANGES)).as("of an idle cluster").isEmpty();
        assertThat(Files.readString(subject.restore(), StandardCharsets.ISO_8859_1))
                .contains("guest");
    }

    @Test
    void aCompactionPastTheBackupBeginsAGenerationAndShowsAsAGap() {
        subject.put("a", "1");
        subject.backUpOnce();
        subject.put("a", "2");
        subject.put("a", "3");
        subject.compact(subject.deletePrefix("a"));

        assertThat(subject.backUpOnce()).contains("generation 2 begins", "has compacted revision 2");

        assertThat(subject.assertRestorable()).hasSize(3).element(1).asString().startsWith("gap: revisions 3 to 4,");
        assertFails(restore("--rev=3"), "revision 3 is not in the backup");
    }

    /** The second restore from one file has the cluster id of the first. Only akkad has a history id too. */
    @ParameterizedTest
    @CsvSource({"0, went back from revision 4", "2, revision 4 no longer matches", "3, revision 4 no longer matches"})
    @Group.Backup
    void aRestoredClusterBeginsAGeneration(int writes, String reason) {
        subject.put("a", "");
        subject.backUpOnce();
        Path file = subject.restore();
        subject.restartFrom(file);
        subject.backUpOnce();
        subject.put("old", "");
        subject.put("heartbeat", "");
        subject.backUpOnce("--changes-interval=1h"); // so that both are in one object
        subject.restartFrom(file);
        IntStream.range(0, writes).forEach(i -> subject.put(i == 1 ? "heartbeat" : "new", ""));

        assertThat(subject.backUpOnce()).contains(Program.underTest() == Program.ETCD ? reason : "with history");

        subject.assertRestorable();
    }

    @Test
    void everyDamagedOrMissingObjectIsNamedAndNeverRestored() throws IOException {
        for (int i = 0; i < 4; i++) {
            subject.put("k", "v" + i);
            subject.backUpOnce("--full-interval", i == 2 ? "1ms" : "1h");
        }
        List<Name> names = catalog().all().stream()
                .filter(name -> name.kind() != Kind.VERIFIED)
                .toList();
        assertThat(names).hasSize(6);
        for (Name name : names) {
            Path file = subject.target().resolve(name.toString());
            byte[] intact = Files.readAllBytes(file);
            for (int at : List.of(20, intact.length - 6)) {
                byte[] flipped = intact.clone();
                flipped[at] ^= 1;
                Files.write(file, flipped);
                assertFails(akkadutl("backup", "verify", subject.target()), name + " is damaged");
                if (name.revision() == 5) {
                    assertFails(restore(), name + " is damaged", "the last revision before that is 4");
                } else {
                    assertThat(akkadutl("hashkv", subject.restore()).ok())
                            .as("%s", name)
                            .isEqualTo(subject.hash());
                }
            }
            Files.write(file, intact);
        }
        Files.delete(subject.target().resolve(Name.changes(1, 3).toString()));
        assertFails(akkadutl("backup", "verify", subject.target()), "lacks the changes of revisions 3 to 3");
        assertFails(restore("--rev=3"), "the last revision before that is 2");
        assertThat(akkadutl("backup", "list", subject.target()).ok()).contains("gap: revisions 3 to 3");
    }

    @Test
    void changesThatAreIntactButNotTheClustersFailTheVerification() throws IOException {
        subject.backUpOnce();
        subject.put("k", "true");
        subject.backUpOnce();
        subject.put("other", "");
        subject.backUpOnce("--full-interval=1ms");
        Repository repository = new Repository(new DirectoryStorage(subject.target()));
        Change.Builder change = repository.changes(Name.changes(1, 2)).get(0).toBuilder();
        change.getEventsBuilder(0).getKvBuilder().setValue(ByteString.copyFromUtf8("false"));
        repository.storage().delete(Name.changes(1, 2).toString());
        repository.append(1, new Origin(0, Lineage.UNKNOWN), List.of(change.build()));

        assertFails(
                subject.akkadctl("backup", "run", subject.target(), "--once", "--verify-interval=1ms"),
                "differ from the cluster's hash at revision 3");
    }

    @Test
    void damageAfterTheNewestSnapshotTakesAnother() throws IOException {
        for (int i = 0; i < 3; i++) {
            subject.put("k", "");
            subject.backUpOnce();
        }
        Files.delete(subject.target().resolve(Name.changes(1, 3).toString()));

        assertFails(
                subject.akkadctl("backup", "run", subject.target(), "--once", "--verify-interval=1ms"),
                "taking a snapshot: the backup is damaged");

        assertThat(akkadutl("hashkv", subject.restore()).ok()).isEqualTo(subject.hash());
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void aCompactionUpToTheBackupLeavesNoGap(long revision) {
        subject.put("k", "");
        subject.deletePrefix("k");
        subject.backUpOnce();
        subject.compact(revision);
        subject.put("k", "");

        subject.backUpOnce();

        assertThat(subject.assertRestorable()).hasSize(1);
    }

    @Test
    @Group.Backup
    void aClusterWithABumpedRevisionIsBackedUp() {
        subject.put("k", "");
        subject.backUpOnce();
        for (int bump = 0; bump < 2; bump++) {
            subject.restartFrom(subject.restore(), "--bump-revision=1000", "--mark-compacted");
            assertThat(subject.backUpOnce()).contains("begins");
            subject.put("k", "");
            assertThat(subject.backUpOnce("--full-interval=1ms")).contains("continues");
            subject.put("other", "");
            subject.backUpOnce();
            subject.assertRestorable();
        }
    }

    @Test
    void retentionLeavesABackupThatContinuesAndSparesOtherFiles() throws IOException {
        subject.backUpOnce();
        Path foreign = Files.writeString(subject.target().resolve("000001/notes.txt"), "mine");
        for (int i = 0; i < 3; i++) {
            subject.put("k", "v" + i);
            assertThat(subject.backUpOnce(
                            "--full-interval=1ms", "--verify-interval=1ms", "--keep-changes=0s", "--keep-daily=0"))
                    .contains("generation 1 continues", "deleted expired objects");
        }

        assertThat(subject.assertRestorable()).singleElement().asString().contains("revisions 4 to 4");
        assertThat(foreign).exists();
    }

    private Shell.Result restore(String... flags) {
        Path file = subject.cluster().directory().resolve("refused.db");
        Shell.Result result =
                akkadutl(Stream.concat(Stream.of("backup", "restore", subject.target(), file), Stream.of(flags))
                        .toArray());
        assertThat(file).doesNotExist();
        return result;
    }

    private Catalog catalog() throws IOException {
        return new Catalog(new DirectoryStorage(subject.target()).list());
    }

    private static void assertFails(Shell.Result result, String... texts) {
        assertThat(result.stderr()).contains(texts);
        assertThat(result.exit()).isEqualTo(1);
    }
}
