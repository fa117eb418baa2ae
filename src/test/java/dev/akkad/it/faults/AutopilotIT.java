package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.store.DataDir;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each member keeps one command line, whatever happens to its disk. */
@Group.Autopilot
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class AutopilotIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void eachMemberInTurnLosesItsDirectoryUnderLoad() {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        cluster.members().forEach(member -> assertThat(member.log()).contains("founding a cluster"));
        try (Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            load.throttled(() -> {
                for (int index = 0; index < cluster.size(); index++) {
                    load.awaitProgress(20, LIMIT);
                    long lost = id(cluster, index);
                    long began = System.nanoTime();
                    wipe(cluster.member(index));
                    cluster.launch(index);
                    awaitPromotion(cluster.member(index));
                    System.out.println("three voters again after " + Duration.ofNanos(System.nanoTime() - began));
                    assertThat(id(cluster, index)).isNotEqualTo(lost);
                }
            });
            Evidence.judge(cluster, load.stop(), watchers);
        }
        assertVoters(cluster);
    }

    @Test
    void thePreferredMemberLeadsOnceItHasStoppedFlapping() {
        TestCluster cluster = TestCluster.of(3);
        int preferred = cluster.follower();
        cluster.member(preferred).flags("--leader-priority=1");
        for (int restarts = 0; restarts < 3; restarts++) {
            cluster.member(preferred).kill();
            cluster.start(preferred);
            assertThat(cluster.leader()).isNotEqualTo(preferred);
        }

        Eventually.holds("it leads", LIMIT, () -> cluster.leader() == preferred);
    }

    @Test
    void thePreStopHookHandsOverByPriority() {
        TestCluster cluster = TestCluster.of(3);
        int leader = cluster.leader();
        int[] others = cluster.others(leader);
        // The higher id, which no order of the member list would try first.
        int second = others[Long.compareUnsigned(id(cluster, others[0]), id(cluster, others[1])) > 0 ? 0 : 1];
        cluster.member(second).terminate(LIMIT);
        cluster.member(second).flags("--leader-priority=5");
        cluster.start(second);
        awaitLog(cluster.member(leader), "has a higher priority, and leads when");

        Shell.run(
                        LIMIT,
                        Map.of(),
                        List.of(
                                "deploy/hand-over",
                                "--url",
                                cluster.member(leader).clientUrl()))
                .ok();

        assertThat(cluster.leader()).isEqualTo(second);
    }

    @Test
    void twoEmptiedMembersWaitUntilTheThirdIsForcedAlone() {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        cluster.etcdctl(2).patient().run("put", "k", "kept").ok();
        cluster.member(2).terminate(LIMIT);
        List<ClusterMember> emptied = cluster.members().subList(0, 2);
        emptied.forEach(AutopilotIT::wipe);
        emptied.forEach(member -> member.start(cluster.initialCluster()));
        emptied.forEach(member -> awaitLog(member, "a new cluster needs every founder; m3: no answer"));

        cluster.launch(2);
        emptied.forEach(member -> awaitLog(member, "--force-new-cluster"));
        assertThat(emptied).noneMatch(member -> DataDir.isFounded(member.dataDirectory()));

        cluster.member(2).terminate(LIMIT);
        cluster.member(2).flags("--force-new-cluster");
        cluster.start(2);
        emptied.forEach(member -> awaitLog(member, "restart the leader without --force-new-cluster"));
        cluster.member(2).terminate(LIMIT);
        cluster.member(2).flags("--force-new-cluster=false");
        cluster.start(2);
        emptied.forEach(AutopilotIT::awaitPromotion);
        assertThat(cluster.etcdctl(0).patient().run("get", "k").ok()).contains("kept");
        assertVoters(cluster);
    }

    @Test
    void changedValueAndDamagedFilesAreRepairedOnce() throws IOException {
        TestCluster cluster = TestCluster.of(3, "--autopilot", "--corrupt-check-time=2s");
        CorruptionIT.corrupt(cluster, 0);
        awaitPromotion(cluster.member(0));
        Eventually.holds(
                "writes resume",
                LIMIT,
                () -> cluster.etcdctl().run("put", "after", "").exit() == 0);
        assertThat(cluster.etcdctl(0).patient().run("get", "k").ok()).contains("right");
        assertThat(cluster.member(0).dataDirectory().resolve("member.damaged/damaged"))
                .content()
                .contains("differ");

        ClusterMember damaged = cluster.member(1);
        damage(damaged, cluster);
        awaitPromotion(damaged);
        assertVoters(cluster);

        damage(damaged, cluster);
        assertThat(damaged.awaitEnd(LIMIT)).isEqualTo(ExitCode.DISK);
        assertThat(damaged.log()).contains("does not rebuild it again");
        assertThat(cluster.etcdctl(0).patient().run("member", "list").ok()).doesNotContain(damaged.peerUrl());
    }

    @Test
    void emptiedMemberCopiesNeitherOfTwoThatDiffer() {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        CorruptionIT.corrupt(cluster, 0);
        wipe(cluster.member(1));
        cluster.launch(1);

        awaitLog(cluster.member(1), "the leader's own data may be corrupt");
        assertThat(cluster.etcdctl(2).patient().run("get", "k").ok()).contains("right");
        assertThat(cluster.etcdctl(2).patient().run("member", "list").lines()).hasSize(3);
    }

    private static void damage(ClusterMember member, TestCluster cluster) throws IOException {
        member.terminate(LIMIT);
        Files.writeString(member.dataDirectory().resolve("member/identity"), "garbage");
        member.start(cluster.initialCluster());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newNameNeedsAVerifiedCertificateOrAnOperator(boolean isVerified, @TempDir Path directory) {
        Pki authority = new Pki(directory, "authority");
        Pki.Pair pair = authority.issue("peer");
        String[] flags = isVerified
                ? new String[] {
                    "--peer-cert-file=" + pair.certificate(),
                    "--peer-key-file=" + pair.key(),
                    "--peer-client-cert-auth",
                    "--peer-trusted-ca-file=" + authority.certificate()
                }
                : new String[] {"--peer-auto-tls"};
        TestCluster cluster = TestCluster.create(1, "--autopilot");
        cluster.member(0).peersOverTls().flags(flags);
        String founders = cluster.started().initialCluster();

        ClusterMember added =
                cluster.enlarge().peersOverTls().flags(flags).flags("--autopilot", "--initial-cluster-state=new");
        added.start(founders);
        if (isVerified) {
            awaitPromotion(added);
        } else {
            awaitLog(added, "a new name needs a verified peer certificate");
            cluster.etcdctl(0)
                    .patient()
                    .run("member", "add", added.name(), "--peer-urls=" + added.peerUrl())
                    .ok();
            added.awaitReady();
        }
        assertVoters(cluster);
    }

    static void wipe(ClusterMember member) {
        member.kill();
        FileTree.delete(member.dataDirectory());
    }

    static long id(TestCluster cluster, int index) {
        return Eventually.find(
                "its id",
                LIMIT,
                () -> cluster.etcdctl()
                        .run("member", "list")
                        .stdout()
                        .lines()
                        .filter(line -> line.contains(cluster.member(index).peerUrl()))
                        .map(line -> Long.parseUnsignedLong(line.split(",", -1)[0], 16))
                        .findFirst());
    }

    static void awaitPromotion(ClusterMember member) {
        awaitLog(member, "this member is a voter");
    }

    static void awaitLog(ClusterMember member, String text) {
        Eventually.holds(
                member.name() + " logs " + text, LIMIT, () -> member.log().contains(text) || !member.isAlive());
        assertThat(member.log()).contains(text);
    }

    static void assertVoters(TestCluster cluster) {
        assertThat(cluster.etcdctl().patient().run("member", "list").lines())
                .hasSize(cluster.size())
                .allMatch(line -> line.endsWith("false"));
        cluster.awaitSameHash(LIMIT);
    }
}
