package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static dev.akkad.tools.follow.FollowIT.assertFails;
import static dev.akkad.tools.follow.Move.ROOT;
import static dev.akkad.tools.follow.Move.takesWrites;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Hints;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code follow --check}, and the same checks in a cut-over. */
@Group.CutOver
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class ChecksIT {
    @TempDir
    private Path directory;

    private static List<String> failed(Shell.Result check) {
        assertThat(check.exit()).as(check.toString()).isEqualTo(Failure.CLUSTER_WARNING);
        return check.stdout()
                .lines()
                .filter(line -> line.startsWith("FAILED"))
                .map(line -> line.split("[ :]+", -1)[1])
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,ETCD"})
    void soundPairPassesAndNothingChanges(Program from, Program to) {
        Move move = new Move(from, to, 1);
        move.source.put("/registry/masterleases/10.0.0.1", "", move.source.grant(600));
        move.source.compact(move.source.put("k", "v"));
        move.awaitEqual(move.seeded().follow());
        String hash = move.source.hash();

        assertThat(move.run("--check").lines())
                .filteredOn(line -> line.startsWith("ok"))
                .hasSize(Check.values().length - 1);
        assertThat(move.run("--check").ok()).contains("warning  discovery", "Vault", "Nothing stands in the way");
        assertThat(List.of(move.source.hash(), move.target.hash())).containsOnly(hash);
        assertThat(takesWrites(move.source)).isTrue();
        assertFails(move.run("--check", "--ignore-check=typo"), "there are endpoints, state");

        new Etcdctl(move.fronts()).run("member", "list").ok();
        assertThat(failed(move.run("--check"))).containsExactly("discovery");
    }

    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,ETCD"})
    void lowerLimitsAndShortLeasesAreAllNamedAndCanBeAccepted(Program from, Program to) {
        TestCluster source = TestCluster.create(
                from,
                1,
                "--max-txn-ops=2000",
                "--max-request-bytes=5000000",
                "--quota-backend-bytes=4000000000",
                "--auto-compaction-retention=1s");
        Move move = new Move(source, to, TestCluster.create(to, 1));
        long revision = move.source.put("k", "v");
        Eventually.holds(
                "the source compacts", Subject.LIMIT, () -> move.source.hash().endsWith(", " + revision));
        RunningCommand replicator = move.seeded().follow();
        move.awaitEqual(replicator); // the source keeps its history for only a second
        try (Etcdctl.Running holder = new Etcdctl(move.fronts()).start("lock", "short", "--ttl=20")) {
            Eventually.holds(
                    "the lock is held", Subject.LIMIT, () -> holder.output().contains("short/"));
            move.awaitEqual(replicator);

            Shell.Result check = move.run("--check");
            assertThat(failed(check))
                    .as(check.stdout())
                    .containsExactly("max-txn-ops", "max-request-bytes", "quota", "compaction", "leases");
            assertThat(check.stdout())
                    .contains(
                            "--max-txn-ops=128, and the source 2000",
                            "--max-request-bytes=1572864, and the source 5000000",
                            "--quota-backend-bytes=2147483648, and the source 4000000000");
            Shell.Result refused = move.cutOver("--ignore-check=quota");
            assertFails(refused, "would go wrong: max-txn-ops, max-request-bytes, compaction, leases");
            assertThat(takesWrites(move.source)).isTrue();

            assertThat(Hints.run(refused.stderr(), directory, "")).contains("the target serves");
            assertThat(replicator.awaitExit()).as(replicator.output()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,ETCD"})
    @SuppressWarnings("try") // the clients only have to run
    void clientThatBypassesTheFrontsIsFoundEvenAmongThoseThatUseThem(Program from, Program to) {
        Move move = new Move(from, to, 1);
        move.source.put("k", "stored");
        move.awaitEqual(move.seeded().follow());
        try (Etcdctl.Running direct = watch(move.source.cluster().endpoints())) {
            assertThat(failed(move.run("--check"))).containsExactly("clients");
            try (Etcdctl.Running relayed = watch(move.fronts())) {
                assertThat(move.run("--check").ok()).contains("warning  clients: the source has 2 open streams");
                assertFails(move.cutOver("--hold-timeout=6s"), "the source serves: clients bypass the fronts");
                assertThat(takesWrites(move.source)).isTrue();

                direct.interrupt();
                assertThat(move.cutOver().ok()).contains("the target serves");
            }
        }
    }

    private static Etcdctl.Running watch(String endpoints) {
        Etcdctl.Running watcher = new Etcdctl(endpoints).start("watch", "k", "--rev=1");
        Eventually.holds("the watch runs", Subject.LIMIT, () -> watcher.output().contains("stored"));
        return watcher;
    }

    @Test
    void endpointsOfSeveralClustersAreRefusedWhateverIsIgnored() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        try (TestCluster other = TestCluster.of(ETCD, 1)) {
            String both = move.target.cluster().endpoints() + "," + other.endpoints();
            assertFails(move.source.akkadctl("follow", both), "belong to several clusters");
            assertFails(
                    move.source.akkadctl("follow", both, "--cut-over", "--ignore-check=endpoints"), "several clusters");
            assertFails(
                    Tools.akkadctl(
                            move.source.cluster().endpoints() + "," + other.endpoints(),
                            "follow",
                            move.target.cluster().endpoints(),
                            "--cut-over"),
                    "the source's endpoints belong to several clusters");
        }
    }

    @Test
    void tokensAndCertificatesThatWouldStopWorkingAreNamed() throws IOException {
        Pki pki = new Pki(directory, "ca");
        TestCluster etcd = TestCluster.create(ETCD, 1, "--bcrypt-cost=4", jwt("etcd"));
        TestCluster akkad = TestCluster.create(AKKAD, 1, jwt("other"));
        Move move = new Move(etcd, AKKAD, akkad);
        String source = secure(etcd, pki.issue("etcd", "IP:127.0.0.1,IP:127.0.0.2", "serverAuth,clientAuth"));
        String target = secure(akkad, pki.issue("akkad"));
        akkad.member(0).flags("--front=https://127.0.0.2:" + Ports.free(1).get(0) + "=" + source);
        etcd.member(0).kill();
        etcd.start(0);
        Move.enableAuthentication(move.source);
        move.seeded(ROOT);

        Shell.Result check = Tools.akkadctl(
                source, "follow", target, "--check", ROOT, "--cacert=" + pki.certificate(), "--ignore-check=fence");

        assertThat(failed(check)).containsExactly("certificates", "tokens");
        assertThat(check.stdout())
                .contains("member m1 of the target does not cover the front 127.0.0.2", "refuses the source's JWTs");
    }

    private String jwt(String key) throws IOException {
        return "--auth-token=jwt,sign-method=HS256,priv-key="
                + Files.writeString(directory.resolve(key + ".jwt"), key.repeat(20));
    }

    /** Adds a client URL with TLS, and returns it. */
    static String secure(TestCluster cluster, Pki.Pair pair) {
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        ClusterMember member = cluster.member(0);
        member.flags(
                "--listen-client-urls=" + member.clientUrl() + "," + url,
                "--cert-file=" + pair.certificate(),
                "--key-file=" + pair.key());
        return url;
    }
}
