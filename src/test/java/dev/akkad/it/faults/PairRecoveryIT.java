package dev.akkad.it.faults;

import static dev.akkad.it.cluster.PairStates.LIMIT;
import static dev.akkad.it.cluster.PairStates.awaitHealthy;
import static dev.akkad.it.cluster.PairStates.awaitLog;
import static dev.akkad.it.cluster.PairStates.awaitState;
import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Refusals;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.store.DataDir;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.backup.storage.MinIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A pair that {@code akkadutl init} has prepared, with a backup beside each member. */
@Group.PairOperations
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class PairRecoveryIT {
    private final TestCluster cluster = TestCluster.create(2);
    private final Path prod = cluster.directory().resolve("prod");
    private final Path witness = cluster.directory().resolve("witness");
    private final Path backup = cluster.directory().resolve("backup");
    private final String identity = "--identity=" + prod.resolve("backup.key");
    private final Map<Integer, RunningCommand> backups = new HashMap<>();

    @AfterEach
    void close() {
        backups.values().forEach(RunningCommand::stop);
        cluster.close();
    }

    private void init() throws IOException {
        init(List.of("--witness=" + Files.createDirectory(witness)));
    }

    private void init(List<String> flags) throws IOException {
        List<Object> words = new ArrayList<>(List.of("init", prod, "--backup", Files.createDirectory(backup)));
        cluster.members()
                .forEach(member -> words.add(member.name() + "=" + member.endpoint() + ":" + member.peerPort()));
        words.addAll(flags);
        akkadutl(words.toArray()).ok();
        for (int host = 0; host < 2; host++) {
            Path file = file(host, "akkad.yml");
            Files.writeString(
                    file, Files.readString(file).replaceFirst("listen-page-url: .*", "election-timeout: 500"));
            cluster.member(host).flags("--config-file=" + file);
        }
        awaitHealthy(cluster.started());
        List.of(0, 1).forEach(this::startBackup);
        putAndBackUp(0, "paired");
    }

    @Test
    void theBackupKeepsItsGenerationWhicheverHostIsLost() throws IOException {
        init();
        for (int lost = 0; lost < 2; lost++) {
            lose(lost);
            awaitState(cluster.member(1 - lost), "one copy");
            putAndBackUp(1 - lost, "alone");
            cluster.start(lost);
            startBackup(lost);
            awaitHealthy(cluster);
            putAndBackUp(lost, "rejoined");
        }

        assertThat(backups.values())
                .allSatisfy(
                        runner -> assertThat(runner.stop()).as(runner::output).isZero());
        assertThat(akkadutl("backup", "list", backup).lines())
                .singleElement()
                .asString()
                .startsWith("generation 1:");
        akkadutl("backup", "verify", backup, identity).ok();
    }

    @Test
    void afterTheSurvivorsDiskIsLostThePairComesBackFromItsBackup() throws IOException {
        init();
        lose(1);
        putAndBackUp(0, "alone");
        lose(0);
        Path old = Files.move(file(0, "data"), file(0, "old"));
        cluster.launch(0);
        cluster.launch(1);
        awaitState(cluster.member(1), "waiting: CLAIM_LOST");
        awaitLog(cluster.member(0), "may lack the last writes");
        assertThat(DataDir.isFounded(file(0, "data"))).isFalse();

        SortedMap<Path, String> unfenced = FileTree.objects(witness);
        cluster.members().forEach(member -> member.terminate(LIMIT));
        assertThat(recover(1, "--compare").ok()).contains("loses whatever the other member wrote");
        FileTree.delete(file(1, "data"));
        assertThat(recover(1).exit()).as("without the key").isNotZero();
        assertThat(akkadutl(
                                "backup",
                                "restore",
                                backup,
                                identity,
                                "--config-file",
                                file(1, "akkad.yml"),
                                "--data-dir",
                                file(1, "trial"))
                        .stderr())
                .contains("backup rehearse");
        assertThat(FileTree.objects(witness)).isEqualTo(unfenced);
        assertThat(recover(1, identity).ok()).contains("fenced the witness");

        FileTree.delete(file(0, "data"));
        Files.move(old, file(0, "data"));
        cluster.launch(0);
        assertThat(cluster.member(0).awaitEnd(LIMIT)).isNotZero();
        assertThat(cluster.member(0).log()).contains("forced, restored").doesNotContain("ready to serve");
        FileTree.delete(file(0, "data"));

        awaitHealthy(cluster.started());
        assertThat(ctl(0, "get", "k").ok()).contains("alone");
        cluster.members().forEach(ClusterMember::kill);
        FileTree.delete(file(0, "data"));
        SortedMap<Path, String> paired = FileTree.hashes(witness);
        assertThat(recover(0, identity).stderr()).contains("recovered on m2 already");
        assertThat(FileTree.hashes(witness)).isEqualTo(paired);
    }

    @Test
    void withoutItsWitnessARecoveryNeedsTheOperatorsWord() throws IOException {
        init();
        List.of(0, 1).forEach(this::lose);
        List.of(0, 1).forEach(host -> FileTree.delete(file(host, "data")));
        Path unmounted = Files.move(witness, witness.resolveSibling("unmounted"));

        String unreachable = recover(1, identity).stderr();
        assertThat(unreachable).contains("The witness cannot be fenced");
        Files.createDirectory(witness);
        assertThat(recover(1, identity, Refusals.flagIn(unreachable)).stderr()).contains("The witness is empty");
        assertThat(DataDir.isFounded(file(1, "data"))).isFalse();
        Files.delete(witness);
        String confirmation = Refusals.flagIn(recover(0, identity).stderr());
        recover(0, identity, confirmation).ok();
        Path recovered = Files.move(file(0, "data"), file(0, "recovered"));
        assertThat(recover(0, identity, confirmation).stderr()).contains("The witness cannot be fenced");
        Files.move(recovered, file(0, "data"));
        cluster.startAll();
        assertThat(ctl(0, "get", "k").ok()).contains("paired");

        Files.move(unmounted, witness);
        awaitHealthy(cluster);
    }

    @Test
    void twoMembersThatAreRestoredPairAgain() throws IOException {
        init();
        List.of(0, 1).forEach(this::lose);
        for (int host = 0; host < 2; host++) {
            FileTree.delete(file(host, "data"));
            akkadutl("backup", "restore", backup, identity, "--config-file", file(host, "akkad.yml"))
                    .ok();
        }

        awaitHealthy(cluster.started());

        assertThat(ctl(0, "get", "k").ok()).contains("paired");
    }

    @Test
    void restoringOnlyTheLostMemberDoesNotFenceTheSurvivor() throws IOException {
        init();
        lose(1);
        putAndBackUp(0, "alone");
        FileTree.delete(file(1, "data"));
        akkadutl("backup", "restore", backup, identity, "--config-file", file(1, "akkad.yml"))
                .ok();

        cluster.launch(1);
        Refusals.await(cluster.member(1), "goes on alone, at m1", "to its settings file");

        putAndBackUp(0, "still");
        assertThat(cluster.member(1).log()).doesNotContain("fencing the witness");
    }

    /** As on a host that cannot reach production, but has its backup and its witness. */
    @Test
    void aRecoveryThatReachesNoMemberSeesTheBackupsHeartbeat() throws IOException {
        init();
        lose(1);
        putAndBackUp(0, "alone");
        assertThat(recover(1, "--compare").stderr()).contains("start this member as usual");
        FileTree.delete(file(1, "data"));
        Path settings = file(1, "akkad.yml");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace(
                                ":" + cluster.member(0).peerPort(),
                                ":" + Ports.free(1).get(0)));
        SortedMap<Path, String> unfenced = FileTree.objects(witness);

        assertThat(recover(1, identity).stderr())
                .contains("The backup's heartbeat advances")
                .doesNotContain("majority");

        assertThat(FileTree.objects(witness)).isEqualTo(unfenced);
        assertThat(file(1, "data")).doesNotExist();
    }

    @Test
    void aWitnessInABucketIsFencedToo() throws IOException {
        try (MinIo server = new MinIo(Files.createDirectory(cluster.directory().resolve("minio")))) {
            Map<String, String> login = server.environment(MinIo.ADMIN);
            String keys = "[default]\naws_access_key_id=%s\naws_secret_access_key=%s\n"
                    .formatted(MinIo.ADMIN, login.get("AWS_SECRET_ACCESS_KEY"));
            Map<String, String> direct = Map.of("NO_PROXY", "*", "no_proxy", "*", "AWS_EC2_METADATA_DISABLED", "true");
            cluster.members().forEach(member -> direct.forEach(member::environment));
            init(List.of(
                    "--witness=s3://" + MinIo.BUCKET + "/witness",
                    "--s3-endpoint=https://127.0.0.1:" + server.port(),
                    "--s3-region=us-east-1",
                    "--s3-cacert=" + login.get("AWS_CA_BUNDLE"),
                    "--s3-credentials=" + Files.writeString(cluster.directory().resolve("keys"), keys)));
            List.of(0, 1).forEach(this::lose);
            FileTree.delete(file(0, "data"));

            List<String> recover =
                    List.of("bin/akkadutl", "recover", "--config-file=" + file(0, "akkad.yml"), identity);
            assertThat(Shell.run(LIMIT, direct, recover).ok()).contains("fenced the witness");

            cluster.launch(1);
            awaitState(cluster.member(1), "waiting: FENCED");
        }
    }

    private Path file(int host, String name) {
        return prod.resolve(cluster.name(host)).resolve(name);
    }

    private void startBackup(int host) {
        backups.put(
                host, new RunningCommand("", "backup", "run", file(host, "backup.yml"), "--changes-interval=100ms"));
        backups.get(host).awaitOutput("generation 1");
    }

    private void lose(int host) {
        backups.remove(host).stop();
        cluster.member(host).kill();
    }

    private void putAndBackUp(int host, String value) {
        Eventually.holds("a write", LIMIT, () -> ctl(host, "put", "k", value).exit() == 0);
        String revision = ctl(host, "get", "k", "-w=json").ok().replaceFirst(".*\"mod_revision\":(\\d+).*", "$1");
        backups.get(host)
                .await(
                        "revision " + revision + " is backed up",
                        () -> akkadutl("backup", "restore", backup, file(host, "out.db"), identity, "--rev", revision)
                                        .exit()
                                == 0);
    }

    private Shell.Result ctl(int host, String... words) {
        Stream<String> login = Stream.of(
                "--command-timeout=30s",
                "--cacert=" + prod.resolve("admin/ca.pem"),
                "--cert=" + prod.resolve("admin/cert.pem"),
                "--key=" + prod.resolve("admin/key.pem"));
        return Tools.akkadctl(
                "https://" + cluster.member(host).endpoint(),
                Stream.concat(Stream.of(words), login).toArray());
    }

    private Shell.Result recover(int host, String... flags) {
        return akkadutl(Stream.concat(
                        Stream.of("recover", "--config-file=" + file(host, "akkad.yml")), Stream.of(flags))
                .toArray());
    }
}
