package dev.akkad.it.faults;

import static dev.akkad.it.cluster.TestPair.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Refusals;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.TestPair;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import dev.akkad.store.level.Directories;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.backup.storage.MockS3;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does to a pair, and the witnesses that it refuses. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Pair
@AsProcesses
final class PairIT {
    @TempDir
    Path directory;

    private TestPair create() throws IOException {
        return TestPair.create(TestPair.witnessIn(directory.resolve("witness")));
    }

    @Test
    void aRollingRestartThatWaitsForReadinessLosesNothing() throws IOException {
        TestPair pair = create().healthy();
        TestCluster cluster = pair.cluster();
        try (Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            int follower = cluster.follower();
            for (int index : List.of(follower, 1 - follower)) {
                ClusterMember member = pair.member(index);
                load.around(() -> assertThat(member.terminate(LIMIT)).isZero());
                load.awaitProgress(20, LIMIT);
                assertThat(pair.member(1 - index).log()).contains("PEER_STOPS");
                assertThat(pair.member(1 - index).metric("akkad_pair_state{state=\"one_copy\"}"))
                        .isOne();
                cluster.start(index);
                Eventually.holds(
                        "it is ready",
                        LIMIT,
                        () -> HttpPage.get(member.clientUrl() + "/readyz").status() == 200);
            }
            Evidence.judge(cluster, load.stop(), watchers);
        }
    }

    @Test
    void afterBothHaveDiedEitherGoesOnAlone() throws IOException {
        TestPair pair = create();
        for (int index = 0; index < 2; index++) {
            pair.healthy().write(1 - index, "k" + index);
            signalBoth(pair, "KILL");

            pair.cluster().start(index);
            pair.write(index, "alone");
            assertThat(pair.cluster().client(index).count("k", "l")).isEqualTo(index + 1);
        }
    }

    /** Signals never arrive at the same instant, so one member may still claim. Only that one can then go on. */
    @Test
    void afterBothHaveStoppedEitherGoesOnAloneUnlessTheOtherHasClaimed() throws IOException {
        TestPair pair = create();
        for (int index = 0; index < 2; index++) {
            pair.healthy().write(1 - index, "k" + index);
            int logged = pair.member(1 - index).log().length();
            signalBoth(pair, "TERM");
            int first =
                    pair.member(1 - index).log().substring(logged).contains("claiming the pair") ? 1 - index : index;

            pair.cluster().start(first);
            pair.write(first, "alone");
            assertThat(pair.cluster().client(first).count("k", "l")).isEqualTo(index + 1);
        }
    }

    private static void signalBoth(TestPair pair, String signal) {
        String command = "kill -%s %d %d"
                .formatted(signal, pair.member(0).pid(), pair.member(1).pid());
        Shell.run(LIMIT, Map.of(), List.of("sh", "-c", command)).ok();
        pair.cluster().members().forEach(member -> member.awaitEnd(LIMIT));
    }

    /** Both are down, and only the first has the key k. */
    private TestPair afterTheWinnerHasDied() throws IOException {
        TestPair pair = create().healthy();
        pair.member(1).kill();
        pair.write(0, "k");
        pair.member(0).kill();
        return pair;
    }

    @Test
    void theLoserWaitsForTheWinner() throws IOException {
        TestPair pair = afterTheWinnerHasDied();
        pair.member(1).flags("--wait-for-leader=false"); // so that the calls reach it
        pair.cluster().launch(1);

        pair.await(1, "waiting: CLAIM_LOST");
        assertThat(pair.serves(1, Action.Write.put("other", "v"))).isFalse();
        assertThat(pair.serves(1, Action.Read.of("k"))).isFalse();

        pair.healthy().write(1, "other");
        assertThat(pair.cluster().client(1).count("k", "l")).isOne();
    }

    @Test
    void aForcingWithoutTheWitnessNeedsTheOperatorsWordAndFencesLater() throws IOException {
        TestPair pair = afterTheWinnerHasDied();
        Path witness = directory.resolve("witness");
        Path fence = Directories.list(witness).get(0).resolve(Long.toString(Long.MAX_VALUE));
        Path away = Files.move(witness, directory.resolve("away"));
        pair.member(1).flags("--force-new-cluster");
        pair.cluster().launch(1);

        pair.member(1).flags(Refusals.await(pair.member(1), "The witness cannot be fenced"));
        pair.cluster().start(1);
        pair.write(1, "forced");
        Files.move(away, witness);
        Eventually.holds("the witness is fenced", LIMIT, () -> Files.exists(fence));

        pair.member(1).kill(); // so that only the fence can stop the other
        assertRefused(pair, 0, "the cluster was forced");
    }

    @Test
    void aForcingBesideTheSurvivorIsRefused() throws IOException {
        TestPair pair = create().healthy();
        pair.member(1).kill();
        pair.write(0, "k");
        SortedMap<Path, String> witness = FileTree.objects(directory.resolve("witness"));

        pair.member(1).flags("--force-new-cluster");
        pair.cluster().launch(1);

        Refusals.await(pair.member(1), "goes on alone, at " + pair.member(0).name());
        assertThat(FileTree.objects(directory.resolve("witness"))).isEqualTo(witness);
        pair.member(1).flags("--force-new-cluster=false");
        assertThat(pair.healthy().cluster().client(1).count("k", "l")).isOne();
    }

    @Test
    void aSnapshotThatIsRestoredAloneAsksItsOwnMembersBeforeItFences() throws IOException {
        TestPair pair = create().healthy();
        ClusterMember lost = pair.member(1);
        String file = directory.resolve("snapshot.db").toString();
        String alone = lost.name() + "=" + lost.peerUrl();
        pair.cluster().etcdctl(0).run("snapshot", "save", file).ok();
        lost.kill();
        pair.write(0, "k");
        FileTree.delete(lost.dataDirectory());
        Tools.akkadutl(
                        "snapshot",
                        "restore",
                        file,
                        "--name=" + lost.name(),
                        "--data-dir=" + lost.dataDirectory(),
                        "--initial-cluster=" + alone,
                        "--initial-advertise-peer-urls=" + lost.peerUrl())
                .ok();

        lost.start(alone);

        Refusals.await(lost, "goes on alone, at " + pair.member(0).name());
        pair.write(0, "still");
    }

    private static void assertRefused(TestPair pair, int index, String reason) {
        pair.cluster().launch(index);
        assertThat(pair.member(index).awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
        assertThat(pair.member(index).log()).contains(reason).doesNotContain("ready to serve client requests");
    }

    @Test
    void twoDirectoriesAreNoWitness() throws IOException {
        TestPair pair = create();
        pair.member(1).flags("--witness-file=" + TestPair.witnessIn(directory.resolve("another")));

        assertServesWithoutFailover(pair, "NOT_SHARED");
    }

    @Test
    void storageThatIgnoresConditionsIsNoWitness() throws IOException {
        try (MockS3 server = new MockS3()) {
            server.set(MockS3.Writes.IGNORE_CONDITIONS);

            assertServesWithoutFailover(TestPair.create(server.witnessFile(directory)), "IGNORES_CONDITIONS");
        }
    }

    private static void assertServesWithoutFailover(TestPair pair, String obstacle) {
        pair.cluster().startAll();
        pair.await(0, "no failover: " + obstacle);
        pair.write(0, "k");

        pair.member(1).kill();
        Eventually.pass(TestPair.ELECTION_TIMEOUT.multipliedBy(4));
        assertThat(pair.serves(0, Action.Write.put("k", "alone"))).isFalse();
        assertThat(pair.member(0).log()).doesNotContain("claiming the pair");
    }

    @Test
    void aMemberWithoutAWitnessLoadsNothingOfIt() throws IOException {
        Path loaded = directory.resolve("classes");
        TestCluster cluster = TestCluster.create(2);
        cluster.member(0).environment("AKKAD_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=" + loaded);
        cluster.started().client(0).execute(Action.Write.put("k", "v"));
        assertThat(cluster.member(0).metric("etcd_server_has_leader")).isOne();
        cluster.member(0).terminate(LIMIT);

        assertThat(Files.readAllLines(loaded))
                .anyMatch(line -> line.contains("dev.akkad.raft.Raft "))
                .filteredOn(Pattern.compile("akkad\\.(member\\.pair|backup)\\.|software\\.amazon")
                        .asPredicate())
                .isEmpty();
    }
}
