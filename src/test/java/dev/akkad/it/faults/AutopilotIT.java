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
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.store.DataDir;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
            for (int index = 0; index < cluster.size(); index++) {
                load.awaitProgress(20, LIMIT);
                long lost = id(cluster, index);
                long began = System.nanoTime();
                load.around(cluster.member(index)::kill);
                FileTree.delete(cluster.member(index).dataDirectory());
                cluster.launch(index);
                awaitPromotion(cluster.member(index));
                System.out.println("three voters again after " + Duration.ofNanos(System.nanoTime() - began));
                assertThat(id(cluster, index)).isNotEqualTo(lost);
            }
            Evidence.judge(cluster, load.stop(), watchers);
        }
        assertVoters(cluster);
    }

    @Test
    void twoEmptiedMembersWaitUntilTheThirdIsForcedAlone() {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        cluster.etcdctl(2).run("put", "k", "kept").ok();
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
        emptied.forEach(AutopilotIT::awaitPromotion);
        cluster.member(2).terminate(LIMIT);
        cluster.start(2);

        assertThat(cluster.member(2).log()).contains("ignoring --force-new-cluster");
        assertThat(cluster.etcdctl(0).run("get", "k").ok()).contains("kept");
        assertVoters(cluster);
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
        if (isVerified) { // its connections come from 127.0.0.1, as if through a NAT
            Pki.Pair own = authority.issue("added", "IP:127.0.0.2", "serverAuth,clientAuth");
            added.livesAt("127.0.0.2", directory.resolve("socket"))
                    .flags("--peer-cert-file=" + own.certificate(), "--peer-key-file=" + own.key());
        }
        added.start(founders);
        if (isVerified) {
            awaitPromotion(added);
        } else {
            awaitLog(added, "a new name needs a verified peer certificate");
            cluster.etcdctl(0)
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
        assertThat(cluster.etcdctl().run("member", "list").lines())
                .hasSize(cluster.size())
                .allMatch(line -> line.endsWith("false"));
        cluster.awaitSameHash(LIMIT);
    }
}
