package dev.akkad.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.store.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Disaster recovery as an operator performs it. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Backup
@AsProcesses
final class RestoreIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static TestCluster source;
    private static Etcdctl akkadctl;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        source = TestCluster.of(Program.ETCD, 1);
        akkadctl = source.etcdctl().akkadctl();
    }

    private static Shell.Result akkadutl(String javaOptions, Object... arguments) {
        return Shell.run(
                LIMIT,
                Map.of("AKKAD_JAVA_OPTS", javaOptions),
                Stream.concat(Stream.of(Program.CHECKOUT.resolve("bin/akkadutl")), Stream.of(arguments))
                        .map(Object::toString)
                        .toList());
    }

    private static void restore(Path file, TestCluster cluster, int index) {
        ClusterMember member = cluster.member(index);
        akkadutl(
                        "",
                        "snapshot",
                        "restore",
                        file,
                        "--name=" + member.name(),
                        "--data-dir=" + member.dataDirectory(),
                        "--initial-cluster=" + cluster.initialCluster(),
                        "--initial-advertise-peer-urls=" + member.peerUrl())
                .ok();
    }

    private Path snapshotWith(String value) {
        source.etcdctl().run("put", "k", value).ok();
        Path file = directory.resolve(value + ".db");
        akkadctl.run("snapshot", "save", file.toString()).ok();
        return file;
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberOfAnotherSnapshotOrOfNoneIsRefused(boolean isRestored) {
        Path older = snapshotWith("older");
        Path newer = snapshotWith("newer");
        try (TestCluster cluster = TestCluster.create(3)) {
            for (int i = 0; i < 3; i++) {
                if (i > 0 || isRestored) {
                    restore(i == 0 ? older : newer, cluster, i);
                }
                cluster.launch(i);
            }
            assertThat(cluster.member(0).awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
            assertThat(cluster.member(0).log()).contains("restored from another snapshot than the majority");
            cluster.member(1).awaitReady();
            assertThat(cluster.etcdctl(1).run("get", "k").lines()).containsExactly("k", "newer");
        }
    }

    @Test
    void theLastDirectoryIsSavedWithoutItsJournalAndLeftUnchanged() throws IOException {
        Path first = snapshotWith("last");
        Path data = directory.resolve("data");
        Path second = directory.resolve("second.db");
        akkadutl("", "snapshot", "restore", first, "--data-dir", data, "--bump-revision=0")
                .ok();
        Files.writeString(Fixtures.newestLog(data.resolve("member/journal")), "damaged");
        List<String> listing = List.of("ls", "-lR", "--full-time", data.toString());
        String before = Shell.run(LIMIT, Map.of(), listing).ok();

        assertThat(akkadutl("", "snapshot", "restore", data).stderr()).contains("akkadutl snapshot save " + data);
        akkadutl("", "snapshot", "save", data, second, "--cluster-version=3.6").ok();

        assertThat(Shell.run(LIMIT, Map.of(), listing).ok()).isEqualTo(before);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("last.db", "data", "second.db");
        assertThat(List.of(mode(first), mode(second))).containsOnly("rw-------");
        assertThat(akkadutl("-Djava.io.tmpdir=/proc", "hashkv", second).ok())
                .isEqualTo(akkadutl("", "hashkv", first).ok());
        assertThat(akkadutl("", "snapshot", "status", second).ok()).endsWith("3.6.0");
        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                Judges.etcdutl().toString(),
                                "snapshot",
                                "restore",
                                second.toString(),
                                "--data-dir=" + directory.resolve("etcd")))
                .ok();
    }

    /** An index of these keys takes twice the heap. */
    @Test
    void aRestoreNeedsNoMemoryForAnIndex() {
        Path file = directory.resolve("large.db");
        try (TestCluster large = TestCluster.of(Program.ETCD, 1, "--unsafe-no-fsync");
                Bulk bulk = new Bulk(large.member(0).endpoint())) {
            for (int i = 0; i < 2000; i++) {
                bulk.put(i + "k".repeat(32_000), ByteString.EMPTY);
            }
            bulk.await();
            large.etcdctl().run(LIMIT, "snapshot", "save", file.toString()).ok();
        }
        assertThat(akkadutl(
                                "-Xmx32m -XX:+PrintCommandLineFlags",
                                "snapshot",
                                "restore",
                                file,
                                "--data-dir",
                                directory.resolve("data"))
                        .ok())
                .contains("MaxHeapSize=33554432");
    }

    @Test
    void filesWrittenByAToolBelongToTheDirectorysOwner() throws IOException {
        Path home = Files.createDirectory(directory.resolve("home"));
        if (Files.getAttribute(home, "unix:uid").equals(0)) {
            Files.setAttribute(home, "unix:uid", 4321);
        }
        akkadutl("", "snapshot", "restore", snapshotWith("owned"), "--data-dir", home.resolve("data"))
                .ok();
        akkadutl("", "defrag", "--data-dir", home.resolve("data")).ok();
        assertThat(Shell.run(LIMIT, Map.of(), List.of("find", home.toString(), "-uid", "0"))
                        .ok())
                .isEmpty();
    }

    @Test
    void aFailedOrInterruptedSaveLeavesNothing() {
        String file = directory.resolve("never.db").toString();
        Etcdctl nobody = new Etcdctl("127.0.0.1:1").akkadctl();
        assertThat(nobody.run("snapshot", "save", file, "--command-timeout=1s").exit())
                .isEqualTo(5);
        assertThat(directory).isEmptyDirectory();
        try (Etcdctl.Running save = nobody.start("snapshot", "save", file, "--command-timeout=60s")) {
            Eventually.holds("it has begun", LIMIT, () -> Files.exists(Path.of(file + ".part")));
            assertThat(akkadctl.run("snapshot", "save", file.toString()).stderr())
                    .contains("another process is writing");
            Shell.signal("TERM", save.process().pid());
            assertThat(Shell.ends(save.process(), LIMIT)).isTrue();
        }
        assertThat(directory).isEmptyDirectory();
    }

    private static long count(String prefix) {
        return source.client(0).count(prefix + "/", prefix + "0");
    }

    @Test
    void anImportSkipsLeasedKeysAndRefusesATruncatedFile() throws IOException {
        try (Bulk bulk = new Bulk(source.member(0).endpoint())) {
            bulk.put("a/lock", ByteString.EMPTY, bulk.grant(600));
            for (int i = 0; i < 3; i++) {
                bulk.put("a/" + i, ByteString.copyFrom(new byte[800_000]));
            }
            bulk.await();
        }
        Path file = directory.resolve("keys");
        akkadctl.run("export", file.toString(), "a/").ok();
        assertThat(mode(file)).isEqualTo("rw-------");
        source.etcdctl().run("del", "--prefix", "a/").ok();
        Path cut =
                Files.write(directory.resolve("cut"), Files.readAllLines(file).subList(0, 4));

        assertThat(akkadctl.run("import", cut.toString()).stderr()).contains("is incomplete");
        assertThat(count("a")).isZero();
        assertThat(akkadctl.run("import", file.toString()).stderr()).contains("1 leased keys were skipped");
        assertThat(count("a")).isEqualTo(3);
        akkadctl.run("import", "--with-leased-keys", file.toString()).ok();
        assertThat(count("a")).isEqualTo(4);
    }

    /** As Python writes it, with the names in another order, and as Notepad saves it. */
    private String fileOf(String prefix, int lastBytes) throws IOException {
        StringBuilder text = new StringBuilder("\uFEFF");
        Base64.Encoder base64 = Base64.getEncoder();
        for (int i = 0; i < 3; i++) {
            text.append("{\"value\": \"%s\", \"key\": \"%s\"}\r\n"
                    .formatted(
                            base64.encodeToString(new byte[i < 2 ? 1 : lastBytes]),
                            base64.encodeToString((prefix + "/" + i).getBytes(UTF_8))));
        }
        return Files.writeString(directory.resolve("keys"), text).toString();
    }

    @Test
    void anImportIsResumedWithItsOwnFileAndClusterOnly() throws IOException {
        assertThat(akkadctl.run("import", fileOf("b", 1_600_000)).stderr())
                .contains("request is too large", "2 keys were imported before that, of 3 in the file", "--resume");
        assertThat(akkadctl.run("import", "--resume", fileOf("c", 1)).stderr()).contains("with a different file");
        source.etcdctl().run("del", "b/1").ok();
        assertThat(akkadctl.run("import", "--resume", fileOf("b", 1)).stderr()).contains("with a different cluster");
        source.etcdctl().run("put", "b/1", "back").ok();
        Shell.Result resumed = akkadctl.run("import", "--resume", fileOf("b", 1));
        assertThat(resumed.ok()).startsWith("imported 1 keys");
        assertThat(resumed.stderr()).contains("may be incomplete");
    }

    @Test
    void anImportWorksWithoutItsProgressFile() throws IOException {
        Files.createDirectory(directory.resolve("keys.done"));
        assertThat(akkadctl.run("import", "--max-txn-ops=1", fileOf("d", 1)).ok())
                .startsWith("imported 3 keys");
    }
}
