package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members crash, freeze and stay down under load: acknowledged writes survive, and no read is stale. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Crashes
@AsProcesses
final class FaultsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int WARM_UP_WRITES = Tier.size(100, 300);

    @Test
    @AlsoOnEtcd
    void everyAcknowledgedWriteSurvivesTheDeathOfTheLeader() {
        try (TestCluster cluster = TestCluster.of(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            assertAllUp(cluster); // under load the Akka Cluster would not have formed yet
            load.awaitProgress(WARM_UP_WRITES, LIMIT);
            int leader = cluster.leader();
            load.around(() -> cluster.member(leader).kill());
            load.awaitProgress(WARM_UP_WRITES, LIMIT);
            cluster.start(leader);
            load.awaitProgress(WARM_UP_WRITES, LIMIT);
            List<Op> ops = load.stop();

            cluster.awaitSameHash(LIMIT);
            assertHashesEqualSaysEtcdctl(cluster);
            assertAllUp(cluster);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    @Test
    @AlsoOnEtcd
    @Tier.Check
    void everyAcknowledgedWriteSurvivesTheDeathOfAllMembersAtOnce() {
        try (TestCluster cluster = TestCluster.of(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            for (int round = 0; round < Tier.size(1, 2); round++) {
                load.awaitProgress(WARM_UP_WRITES, LIMIT);
                load.around(() -> cluster.members().parallelStream().forEach(ClusterMember::kill));
                cluster.startAll();
            }
            load.awaitProgress(WARM_UP_WRITES, LIMIT);
            List<Op> ops = load.stop();

            cluster.awaitSameHash(LIMIT);
            assertAllUp(cluster);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    @Test
    @AlsoOnEtcd
    void withOneMemberGoneForGoodAnotherMayRestart() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.client(0).execute(Action.Write.put("k", "before"));
            cluster.member(2).kill();

            for (int restarted : new int[] {0, 1}) {
                cluster.member(restarted).terminate(LIMIT);
                cluster.start(restarted);
                awaitWrite(cluster, restarted);
            }
            cluster.member(0).kill();
            cluster.start(0);
            awaitWrite(cluster, 0);
        }
    }

    @Test
    @AlsoOnEtcd
    void aPausedLeaderServesNoStaleRead() {
        try (TestCluster cluster = TestCluster.of(3);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            assertAllUp(cluster);
            load.awaitProgress(WARM_UP_WRITES, LIMIT);
            int old = cluster.leader();

            load.around(() -> cluster.member(old).pause());
            try (EtcdClient impatient = new EtcdClient(cluster.member(old).endpoint())) {
                awaitOtherLeader(cluster, old);
                load.awaitProgress(WARM_UP_WRITES, LIMIT);
                assertThatThrownBy(() -> impatient.execute(Action.Read.of("k0"), Duration.ofSeconds(1)))
                        .isInstanceOf(CallFailedException.class);
                Eventually.pass(Duration.ofSeconds(3));
                load.around(() -> {
                    cluster.member(old).resume();
                    readAtOnce(cluster, old);
                });
            }
            load.awaitProgress(WARM_UP_WRITES, LIMIT);
            List<Op> ops = load.stop();

            cluster.awaitSameHash(LIMIT);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    /** It would vote a second time and forget what it acknowledged. */
    @Test
    @AlsoOnEtcd
    void aMemberThatLostItsDirectoryIsRejected() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.client(0).execute(Action.Write.put("k", "before"));
            int leader = cluster.leader();
            int lost = cluster.others(leader)[0];
            ClusterMember member = cluster.member(lost);
            String id =
                    Long.toHexString(cluster.client(lost).status().getHeader().getMemberId());
            member.kill();
            FileTree.delete(member.dataDirectory());

            // A busy machine must not keep the others from answering its cluster query.
            member.flags("--election-timeout=20000");
            // The second time the directory is no longer empty, but it still holds no Raft state.
            for (int i = 0; i < 2; i++) {
                Shell.Result result =
                        Shell.run(LIMIT, Program.underTest().environment(), member.command(cluster.initialCluster()));
                assertThat(result.exit()).as("%s", result).isEqualTo(1);
                assertThat(result.stderr()).contains("member " + id + " has already been bootstrapped");
                if (Program.underTest() == Program.ETCD) {
                    break; // its store file exists by now, so it skips the check
                }
            }
            awaitWrite(cluster, leader);
        }
    }

    /** No peer answers its cluster query in time: it does not vote until one does. etcd goes on, and may vote twice. */
    @Test
    void aMemberThatLostItsDirectoryWaitsUntilTheOthersAnswer() {
        try (TestCluster cluster = TestCluster.of(3)) {
            cluster.client(0).execute(Action.Write.put("k", "before"));
            cluster.awaitSameHash(LIMIT);
            int leader = cluster.leader();
            int[] followers = cluster.others(leader);
            ClusterMember member = cluster.member(followers[0]);
            member.kill();
            FileTree.delete(member.dataDirectory());
            cluster.member(leader).pause();
            cluster.member(followers[1]).pause();

            cluster.launch(followers[0]);
            Eventually.holds(
                    "it waits", LIMIT, () -> member.log().contains("waiting for a majority of the founding members"));
            Shell.run(
                            LIMIT,
                            Map.of(),
                            List.of(
                                    "kill",
                                    "-CONT",
                                    Long.toString(cluster.member(leader).pid()),
                                    Long.toString(cluster.member(followers[1]).pid())))
                    .ok();
            assertThat(member.awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
            assertThat(member.log()).contains("has already been bootstrapped").doesNotContain("raft recovered");
            awaitWrite(cluster, leader);
        }
    }

    /** The first response of the paused member must include what was written meanwhile. */
    private static void readAtOnce(TestCluster cluster, int old) {
        long known = cluster.client(cluster.others(old)[0])
                .execute(Action.Read.of("k0"))
                .revision();
        for (int i = 0; i < 20; i++) {
            try {
                assertThat(cluster.client(old).execute(Action.Read.of("k0")).revision())
                        .isGreaterThanOrEqualTo(known);
            } catch (CallFailedException e) {
                // A failure is acceptable too: it may not know the leader yet.
                cluster.client(old).hurry();
            }
        }
    }

    private static void awaitOtherLeader(TestCluster cluster, int old) {
        Eventually.holds("another leader", LIMIT, () -> {
            OptionalInt leader = cluster.leaderAmong(cluster.others(old));
            return leader.isPresent();
        });
    }

    private static void awaitWrite(TestCluster cluster, int member) {
        EtcdClient client = cluster.client(member);
        Eventually.holds("a write through " + cluster.member(member).name(), LIMIT, () -> {
            try {
                client.hurry();
                client.execute(Action.Write.put("k", "after"), Duration.ofSeconds(1));
                return true;
            } catch (CallFailedException e) {
                return false;
            }
        });
    }

    private static void assertAllUp(TestCluster cluster) {
        if (Program.underTest() == Program.AKKAD) {
            cluster.awaitAllUp(LIMIT);
        }
    }

    private static void assertHashesEqualSaysEtcdctl(TestCluster cluster) {
        List<String> lines =
                cluster.etcdctl().run("endpoint", "hashkv", "--cluster").lines();

        assertThat(lines).hasSize(3);
        assertThat(lines.stream().map(line -> line.split(", ", -1)[1]).distinct())
                .hasSize(1);
    }
}
