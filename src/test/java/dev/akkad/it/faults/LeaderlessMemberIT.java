package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What clients get from a member that has lost its leader, or has restarted without one. */
@Group.Incidents
final class LeaderlessMemberIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** With an empty SETTINGS frame. */
    private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

    @Test
    void aMemberThatWaitsForALeaderAnswersProbesAndAkkadctlButNotEtcdctl() throws IOException {
        TestCluster cluster = TestCluster.impatient(2);
        ClusterMember member = cluster.member(0);
        cluster.etcdctl(0).run("put", "k", "value").ok();
        cluster.members().forEach(each -> each.terminate(LIMIT));

        cluster.launch(0);

        String get = "get k --consistency=s --command-timeout=60s";
        assertThat(LocalAkkadctl.run(cluster.endpoints(), false, get).stdout()).contains("value");
        assertThat(HttpPage.get(member.clientUrl() + "/livez").status()).isEqualTo(200);
        assertThat(cluster.etcdctl(0)
                        .run("get", "k", "--consistency=s", "--dial-timeout=3s", "--command-timeout=3s")
                        .stderr())
                .contains("deadline exceeded");
        assertThat(new Curl(member.clientUrl())
                        .post("/v3/maintenance/snapshot", "{}")
                        .body())
                .contains("request timed out")
                .doesNotContain("blob");
        String rescue = "snapshot save --allow-stale " + cluster.directory().resolve("rescued.db");
        assertThat(LocalAkkadctl.run(member.endpoint(), false, rescue).ok()).contains("Snapshot saved");
        assertThat(bytesBeforeTheClose(member))
                .as("a client that waits without a time-out gets no preface, and is sent away")
                .isEmpty();
        cluster.start(1);
        member.awaitReady();
        assertThat(cluster.etcdctl(0).run("get", "k").stdout()).contains("value");
    }

    private static byte[] bytesBeforeTheClose(ClusterMember member) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), member.clientPort())) {
            client.setSoTimeout((int) LIMIT.toMillis());
            client.getOutputStream().write(HTTP2_PREFACE.getBytes(StandardCharsets.US_ASCII));
            return client.getInputStream().readAllBytes();
        }
    }

    @Test
    void termsInWhichNothingWasAppliedAreInNoHeader() {
        TestCluster cluster = TestCluster.impatient(2, "--pre-vote=false");
        int survivor = cluster.follower();
        cluster.etcdctl(survivor).run("put", "k", "value").ok();
        cluster.member(1 - survivor).kill();
        long applied = cluster.client(survivor).status().getRaftTerm();

        Eventually.holds(
                "it campaigns",
                () -> cluster.member(survivor).node().status().raft().term() > applied);

        assertThat(cluster.client(survivor).status().getRaftTerm()).isEqualTo(applied);
        assertThat(cluster.etcdctl(survivor)
                        .run("get", "k", "--consistency=s", "--rev=1", "-w=json")
                        .stdout())
                .contains("\"raft_term\":" + applied + "}");
    }

    @Test
    @AsProcesses
    void aKilledLeaderIsReplacedBeforeTheElectionTimeout() {
        TestCluster cluster = TestCluster.of(3, "--election-timeout=12000");
        int leader = cluster.leader();

        cluster.member(leader).kill();

        Eventually.holds(
                "another member leads",
                Duration.ofSeconds(10),
                () -> cluster.leaderAmong(cluster.others(leader)).isPresent());
    }
}
