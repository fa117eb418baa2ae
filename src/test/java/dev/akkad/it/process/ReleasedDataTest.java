package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.Tier;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.Shell;
import dev.akkad.machine.lease.Lease;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.raft.RaftLog;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.store.DataDir;
import dev.akkad.store.Released;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.directory.Supersession;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories and backups written by released versions must always open, with unchanged contents. */
final class ReleasedDataTest {
    private static final long LIMIT_SECONDS = 60;
    private static final Path BACKUPS = Path.of("src/test/resources/released-backups");
    private static final Map<String, Long> HISTORIES =
            Map.of("12081054", 0x1dbe7bfa12e32321L, "f81ed710", 0x9392b75b86b58d93L, "a29b3f5e", 0x637b02d6155c7499L);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    /** The default tier opens the oldest format and the current one. */
    static Stream<Released> directories() throws IOException {
        return Released.all().stream()
                .filter(released ->
                        Tier.current() != Tier.CHECK || released.release().matches("31d0aa7|c37a5dea"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("directories")
    @Group.Units
    @Tier.Check
    void releasedDataOpensUnchangedAndSurvivesARestart(Released released) throws Exception {
        Path dataDirectory = released.unpackTo(root.resolve("data"));

        long history = HISTORIES.getOrDefault(released.release(), 0L);
        assertThat(contents(dataDirectory, history)).isEqualTo(released.expected());
        assertThat(contents(dataDirectory, history)).as("after a restart").isEqualTo(released.expected());
    }

    /** The hashes are those that the cluster gave while it was backed up. */
    @ParameterizedTest
    @ValueSource(strings = {"format-1", "format-1-indexed", "c37a5dea", "encrypted", "12081054", "owned"})
    void aReleasedBackupRestoresEveryRevision(String name) throws IOException {
        Path sample = BACKUPS.resolve(name);
        Path backup = sample.resolve("backup");
        String identity = identityFor(sample);
        Path file = root.resolve("out.db");

        assertThat(Tools.akkadutl("backup", "list", backup).lines())
                .isEqualTo(Files.readAllLines(sample.resolve("list.txt")));
        Tools.akkadutl("backup", "verify", backup, identity).ok();
        assertThat(Files.readAllLines(sample.resolve("hashes.txt")))
                .isNotEmpty()
                .allSatisfy(hash -> {
                    Tools.akkadutl("backup", "restore", backup, file, identity, "--rev", hash.split(", ", -1)[1])
                            .ok();
                    assertThat(Tools.akkadutl("hashkv", file).ok()).isEqualTo(hash);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-1", "format-1-indexed"})
    void aReleasedBackupRestoresALeaseFromItsChanges(String name) throws IOException {
        Path file = root.resolve("out.db");

        Tools.akkadutl("backup", "restore", BACKUPS.resolve(name).resolve("backup"), file, "--rev=5")
                .ok();

        try (SnapshotFile snapshot = SnapshotFile.open(file)) {
            List<Long> ttls = new ArrayList<>();
            snapshot.database()
                    .scan(
                            "lease",
                            (key, value) ->
                                    ttls.add(Lease.decode(Bytes.wrap(value)).ttlSeconds()));
            assertThat(ttls).containsExactly(3600L);
        }
    }

    @Test
    void releasedRecordsOfADirectoryKeepTheirMeaning() throws IOException {
        Path data = new Released("lineage", "forced").unpackTo(root.resolve("data"));

        assertThat(Tools.akkadutl("lineage", "show", data).stdout())
                .startsWith(Files.readString(Path.of("src/test/resources/released/lineage/lineage.txt")));
        assertThat(new RebuildFiles(data).supersession())
                .contains(new Supersession(0xa1b2, false, Map.of("a2", List.of("https://a2:2380", "https://b2:2380"))));
        assertThat(new RebuildFiles(data).dismissed()).containsExactly(0xc3d4L);
        assertThat(IdentityFile.read(new DataDirLayout(data)).frontsServe()).isTrue();
    }

    /** Without the record of {@code backup forget}, a member with a backup file would expect a backup. */
    @Test
    @Group.Units
    void aForgottenBackupStaysForgotten() throws Exception {
        Path data = new Released("backup-report", "forgotten").unpackTo(root.resolve("data"));
        List<String> flags = List.of("--autopilot", "--backup-file=" + root.resolve("backup.yml"));

        BackupState backup = ask(data, flags, node -> node.diagnosis().backup());

        assertThat(backup).isEqualTo(new BackupState.NotExpected());
    }

    /** Without the record of {@code auth disable}, a member with {@code --initial-auth} would report its lack. */
    @Test
    @Group.Units
    void declinedAuthenticationStaysDeclined() throws Exception {
        Path data = new Released("auth-declined", "declined").unpackTo(root.resolve("data"));
        List<String> flags = List.of(
                "--initial-auth",
                "--client-cert-auth",
                "--auto-tls",
                "--trusted-ca-file=" + new Pki(root, "ca").certificate(),
                "--listen-client-http-urls=https://127.0.0.1:0");

        long failedGuards = ask(data, flags, node -> node.meters().ports().failedGuards());

        assertThat(failedGuards).isZero();
    }

    @Test
    @Group.Units
    void aForcingThatWasNotedStaysSpent() throws IOException {
        RaftLog log = new RaftLog();
        try (DataDir directory = DataDir.open(new Released("notes", "forced").unpackTo(root.resolve("data")));
                JournalLog journal = directory.openJournal()) {
            List<JournalLog.Record> records = new ArrayList<>();
            journal.replay(1, Long.MAX_VALUE, records::add);
            for (JournalLog.Record record : records) {
                EventCodec.decode(record.payload()).forEach(log::apply);
            }
        }

        assertThat(Notes.decode(log.notes())).isEqualTo(Notes.NONE.withForcingSpent(true));
    }

    @Test
    void releasedRecordsOfATargetKeepTheirMeaning() throws IOException {
        Path backup = BACKUPS.resolve("owned/backup");

        assertThat(backup.resolveSibling("lineage.txt"))
                .hasContent(Tools.akkadutl("lineage", "show", backup).ok());
        assertThat(backup.resolveSibling("keys.txt"))
                .hasContent(Tools.akkadutl("backup", "keys", backup).ok());
        assertThat(new Catalog(new DirectoryStorage(backup).list()).heartbeats(1))
                .extracting(Heartbeat::revision)
                .containsExactly(2L, 3L);
    }

    /** Its client app was renewed and then revoked, and n1 has a retention of its own. Its keys protect nothing. */
    @Test
    void releasedRecordsOfAnOperatorsDirectoryKeepTheirMeaning() throws IOException {
        String sample = "src/test/resources/released-sites/with-ledger.tar.gz";
        Shell.run(Duration.ofMinutes(1), Map.of(), List.of("tar", "xf", sample, "-C", root.toString()))
                .ok();
        Path prod = root.resolve("prod");
        Path shared = prod.resolve("settings.yml");
        Files.writeString(shared, Files.readString(shared).replace("retention: 1h", "retention: 3h"));

        assertThat(Tools.akkadutl("update", prod).ok())
                .contains("changed " + prod.resolve("n2/akkad.yml") + ": auto-compaction-retention")
                .contains("kept the edits in " + prod.resolve("n1/akkad.yml") + ": auto-compaction-retention")
                .doesNotContain("revoked");
        assertThat(Tools.akkadutl("revoke", prod, "clients/app").ok()).contains("had these revocations already");
    }

    /** A plain backup must ignore the key that it is given. */
    private static String identityFor(Path sample) {
        Path own = sample.resolve("sample.key");
        return "--identity=" + (Files.exists(own) ? own : BACKUPS.resolve("encrypted/sample.key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"c37a5dea", "12081054"})
    void aMemberRestoredFromAReleasedBackupHasItsKeysLeasesAndUsers(String name) throws Exception {
        Path sample = BACKUPS.resolve(name);
        Path file = root.resolve("out.db");
        Path data = root.resolve("data");

        Tools.akkadutl("backup", "restore", sample.resolve("backup"), file, identityFor(sample))
                .ok();
        Tools.akkadutl("snapshot", "restore", file, "--data-dir=" + data, "--bump-revision=0")
                .ok();

        assertThat(contents(data, 0)).isEqualTo(Files.readString(sample.resolve("expected.txt")));
    }

    @Test
    void aStartThatIsRefusedForItsCertificateDoesNotMigrate() throws Exception {
        Path data = new Released("31d0aa7", "stopped").unpackTo(root.resolve("data"));
        Path unusable = Files.writeString(root.resolve("server.pem"), "no certificate");
        String client = "https://127.0.0.1:" + Ports.free(1).get(0);
        ServerSettings settings = ServerSettings.of(
                List.of(
                        "--data-dir=" + data,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--cert-file=" + unusable,
                        "--key-file=" + unusable),
                Map.of());

        assertThatThrownBy(() -> ActorMember.start(settings)).hasMessageContaining("PEM");

        assertThat(DataDir.isFormat1(data)).isTrue();
    }

    /** Starts the member, asks it for all it holds, and stops it. @param history its id; 0 = it draws one */
    private static String contents(Path dataDirectory, long history) throws Exception {
        return ask(dataDirectory, List.of(), node -> {
            if (history != 0) {
                assertThat(node.history()).isEqualTo(history);
            }
            return MemberContents.of(node);
        });
    }

    private interface Question<T> {
        T ask(MemberNode node) throws Exception;
    }

    private static <T> T ask(Path dataDirectory, List<String> moreFlags, Question<T> question) throws Exception {
        List<Integer> ports = Ports.free(2);
        String client = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        List<String> flags = new ArrayList<>(List.of(
                "--name=a1",
                "--data-dir=" + dataDirectory,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=a1=" + peer));
        flags.addAll(moreFlags);
        ActorMember member = ActorMember.start(ServerSettings.of(flags, Map.of()));
        try {
            member.ready().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS);
            return question.ask(member.system().node());
        } finally {
            member.stop();
            assertThat(member.termination().toCompletableFuture().get(LIMIT_SECONDS, TimeUnit.SECONDS))
                    .isEqualTo(ExitCode.STOPPED);
        }
    }
}
