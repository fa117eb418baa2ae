package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.store.Tampering;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One voter and its replicas, as clients and operators see them. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Membership
@AsProcesses(inCheck = false)
final class ReplicaIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    @Tier.Check
    void aLearnerServesOnlyWithTheFlag() {
        TestCluster cluster = TestCluster.of(Program.AKKAD, 1);
        ClusterMember learner = cluster.addLearner();
        Etcdctl client = cluster.etcdctl(1);
        assertThat(client.run("put", "k", "v").stderr()).contains("rpc not supported for learner");
        assertThat(client.run("get", "k").stderr()).contains("rpc not supported for learner");
        assertThat(readyz(learner)).contains("[-]non_learner");

        learner.terminate(LIMIT);
        learner.flags("--replica");
        cluster.start(1);

        assertThat(readyz(learner)).isEqualTo("ok\n");
        client.run("put", "k", "v").ok();
        assertThat(client.run("get", "k").lines()).containsExactly("k", "v");
        assertHandedOver(cluster, "lock", "mutex");
        assertHandedOver(cluster, "elect", "office", "candidate");
        assertThat(cluster.client(1).status().getIsLearner()).isTrue();

        client.run("member", "promote", Long.toHexString(id(cluster))).ok();
        assertThat(HttpPage.get(learner.clientUrl() + "/readyz/non_learner").status())
                .isEqualTo(200);
    }

    /** From a client of the voter to one of the replica. */
    private static void assertHandedOver(TestCluster cluster, String... command) {
        String prefix = command[1] + "/";
        try (Etcdctl.Running first = cluster.etcdctl(0).start(command)) {
            Eventually.holds("the first holds it", LIMIT, () -> first.output().contains(prefix));
            try (Etcdctl.Running second = cluster.etcdctl(1).start(command)) {
                Eventually.holds(
                        "the second waits", LIMIT, () -> cluster.client(1).count(prefix, command[1] + "0") == 2);
                assertThat(second.output()).doesNotContain(prefix);
                first.interrupt();
                Eventually.holds(
                        "the second holds it", LIMIT, () -> second.output().contains(prefix));
            }
        }
    }

    @Test
    void aReplicaAtItsQuotaIsUnreadyUntilACompactionAndCanOutliveTheVoters() {
        TestCluster cluster = TestCluster.of(Program.AKKAD, 1);
        ClusterMember replica = cluster.addLearner("--replica", "--quota-backend-bytes=50000");
        Etcdctl voter = cluster.etcdctl(0);

        voter.run("put", "k", "x".repeat(60_000)).ok();
        Eventually.holds("it is unready", LIMIT, () -> readyz(replica).contains("[-]replica_space"));
        voter.run("put", "k", "small").ok();
        voter.run("compaction", "3").ok();
        Eventually.holds("it is ready", LIMIT, () -> readyz(replica).equals("ok\n"));
        assertThat(voter.run("alarm", "list").ok()).isEmpty();

        cluster.member(0).kill();
        replica.terminate(LIMIT);
        replica.flags("--force-new-cluster");
        cluster.start(1);
        assertThat(cluster.etcdctl(1).run("get", "k").lines()).containsExactly("k", "small");
        assertThat(replica.log()).contains("--replica has no effect on a voter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--corrupt-check-time=1s", "--feature-gates=CompactHashCheck=true"})
    void aCorruptReplicaExitsWhenTheVotersCheck(String check) {
        TestCluster cluster = TestCluster.of(Program.AKKAD, 1, check, "--compact-hash-check-time=1s");
        ClusterMember replica = cluster.addLearner("--replica", "--feature-gates=InitialCorruptCheck=false");
        Etcdctl voter = cluster.etcdctl(0);

        corrupt(cluster);
        Eventually.holds("it exits", LIMIT, () -> {
            voter.run("put", "other", "v").ok();
            if (check.contains("Compact")) {
                voter.run(
                                "compaction",
                                Long.toString(
                                        cluster.client(0).status().getHeader().getRevision()))
                        .ok();
            }
            return !replica.isAlive();
        });

        assertThat(replica.log()).contains("found data inconsistency with peers");
        assertThat(voter.run("alarm", "list").ok()).isEmpty();
    }

    @Test
    @AsProcesses
    void autopilotRebuildsACorruptReplica() {
        TestCluster cluster = TestCluster.of(Program.AKKAD, 1, "--autopilot");
        ClusterMember replica = cluster.addLearner("--replica", "--autopilot");
        long before = id(cluster);

        corrupt(cluster);
        Eventually.holds(
                "its files are set aside",
                LIMIT,
                () -> Files.exists(replica.dataDirectory().resolve("member.damaged")));
        Eventually.holds(
                "it serves", LIMIT, () -> cluster.etcdctl(1).run("get", "k").exit() == 0);

        assertThat(cluster.etcdctl(1).run("get", "k").lines()).containsExactly("k", "right");
        assertThat(cluster.etcdctl(0).run("member", "list").ok())
                .doesNotContain(Long.toHexString(before))
                .contains(replica.clientUrl() + ", true");
        assertThat(cluster.member(0).log()).doesNotContain("raising alarm");
    }

    @Test
    @AsProcesses
    void writesGoOnWithFiveReplicasStoppedFilledOrCorrupted() {
        TestCluster cluster = TestCluster.of(Program.AKKAD, 1, "--max-learners=5", "--corrupt-check-time=1s");
        Etcdctl voter = cluster.etcdctl(0);
        voter.run("put", "k", "right").ok();
        String unchecked = "--feature-gates=InitialCorruptCheck=false";
        List<ClusterMember> corrupt =
                List.of(cluster.addLearner("--replica", unchecked), cluster.addLearner("--replica", unchecked));
        cluster.addLearner("--replica").kill();
        cluster.addLearner("--replica").pause();
        ClusterMember filled = cluster.addLearner("--replica", "--quota-backend-bytes=50000");
        voter.run("put", "large", "x".repeat(60_000)).ok();
        Eventually.holds("one is full", LIMIT, () -> readyz(filled).contains("[-]replica_space"));
        for (ClusterMember replica : corrupt) {
            replica.terminate(LIMIT);
            Tampering.changeValue(replica.dataDirectory(), "k", "wrong");
        }
        corrupt.forEach(replica -> replica.start(cluster.initialCluster()));

        Eventually.holds("the corrupt ones exit", LIMIT, () -> {
            voter.run("put", "other", "v").ok();
            return corrupt.stream().noneMatch(ClusterMember::isAlive);
        });
        corrupt.forEach(replica -> assertThat(replica.log()).contains("found data inconsistency with peers"));
        assertThat(voter.run("alarm", "list").ok()).isEmpty();
    }

    private static void corrupt(TestCluster cluster) {
        cluster.etcdctl(1).run("put", "k", "right").ok();
        cluster.member(1).terminate(LIMIT);
        Tampering.changeValue(cluster.member(1).dataDirectory(), "k", "wrong");
        cluster.launch(1);
    }

    private static long id(TestCluster cluster) {
        return cluster.client(1).status().getHeader().getMemberId();
    }

    private static String readyz(ClusterMember member) {
        return HttpPage.get(member.clientUrl() + "/readyz").body();
    }
}
