package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a member answers between opening its client port and having a whole state. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Crashes
@AsProcesses
final class WholeStateIT {
    private static final String FAILPOINTS = "GOFAIL_FAILPOINTS";
    private static final String HANG = "=sleep(600000)";
    private static final String ROOT = "--user=root:r";
    private static final String ANONYMOUS = "etcdserver: user name is empty";

    @Test
    void aJoiningMemberAnswersProbesAndNoClient() {
        try (TestCluster cluster = TestCluster.of(1, "--bcrypt-cost=4")) {
            putAndEnableAuthentication(cluster);
            ClusterMember joiner =
                    cluster.enlarge().flags("--lab").environment(FAILPOINTS, "raftBeforeSaveSnap" + HANG);
            cluster.etcdctl(0)
                    .run(ROOT, "member", "add", joiner.name(), "--learner", "--peer-urls=" + joiner.peerUrl())
                    .ok();
            String founder = cluster.etcdctl(0)
                    .run(ROOT, "member", "list")
                    .ok()
                    .lines()
                    .filter(line -> line.contains(", m1, "))
                    .findFirst()
                    .orElseThrow()
                    .split(",", -1)[0];
            cluster.launch(1);
            Eventually.holds("the joiner follows", () -> joiner.log().contains("elected leader"));
            awaitPort(joiner);

            assertThat(page(joiner, "/livez").status()).isEqualTo(200);
            assertThat(page(joiner, "/metrics").status()).isEqualTo(200);
            assertThat(page(joiner, "/health?serializable=true").status()).isEqualTo(503);
            Eventually.holds(
                    "/readyz says what it waits for",
                    () -> page(joiner, "/readyz").body().contains("waiting for the leader's snapshot"));
            assertUnanswered(cluster.member(1), "get", "k", "--consistency=s");
            assertUnanswered(cluster.member(1), "endpoint", "status");
            assertUnanswered(cluster.member(1), "member", "update", founder, "--peer-urls=http://127.0.0.1:1");

            joiner.kill();
            joiner.environment(FAILPOINTS, "");
            cluster.launch(1);
            assertThat(firstAnswer(joiner)).contains(ANONYMOUS);
            assertThat(cluster.etcdctl(0).run(ROOT, "member", "list").ok()).doesNotContain("127.0.0.1:1,");
        }
    }

    @Test
    void aCrashDoesNotBringBackTheGuardsOfTheStore() {
        try (TestCluster cluster = TestCluster.create(1, "--bcrypt-cost=4", "--lab")) {
            ClusterMember member = cluster.member(0).environment(FAILPOINTS, "beforeCommit" + HANG);
            cluster.start(0);
            putAndEnableAuthentication(cluster);

            member.kill();
            member.environment(FAILPOINTS, "raftBeforeSave=1*sleep(2000)"); // delays the election, and so the replay
            cluster.launch(0);

            assertThat(firstAnswer(member)).contains(ANONYMOUS);
        }
    }

    /** The election time-out is so long that the stop writes the barrier, not the loss of the leader. */
    @Test
    void aMemberThatStoppedWithAnUncommittedWriteServesWithoutAMajority() {
        try (TestCluster cluster = TestCluster.of(2, "--election-timeout=2000")) {
            int leader = cluster.leader();
            cluster.etcdctl(leader).run("put", "k", "acknowledged").ok();
            cluster.member(1 - leader).kill();
            assertUnanswered(cluster.member(leader), "put", "k", "uncommitted");

            cluster.member(leader).terminate(Duration.ofSeconds(30));
            cluster.launch(leader);

            assertThat(firstAnswer(cluster.member(leader))).contains("\"value\":\"YWNrbm93bGVkZ2Vk\"");
        }
    }

    private static void putAndEnableAuthentication(TestCluster cluster) {
        Etcdctl etcdctl = cluster.etcdctl(0);
        etcdctl.run("put", "k", "secret").ok();
        etcdctl.run("user", "add", "root:r").ok();
        etcdctl.run("user", "grant-role", "root", "root").ok();
        etcdctl.run("auth", "enable").ok();
    }

    /** With akkadctl, because etcdctl sends nothing to a member that holds its clients back. */
    private static void assertUnanswered(ClusterMember member, String... command) {
        Shell.Result result =
                LocalAkkadctl.run(member.endpoint(), false, String.join(" ", command) + " --command-timeout=700ms");
        assertThat(result.exit()).as("%s", result).isNotZero();
        assertThat(result.stderr()).containsIgnoringCase("deadline exceeded");
    }

    /** The first answer to an anonymous serializable read of "k", which is sent as soon as the port is open. */
    private static String firstAnswer(ClusterMember member) {
        awaitPort(member);
        Curl curl = new Curl(member.clientUrl());
        return Eventually.find(
                "an answer that is no time-out",
                Duration.ofMinutes(1),
                () -> Optional.of(curl.post("/v3/kv/range", "{\"key\":\"aw==\",\"serializable\":true}")
                                .body())
                        .filter(body -> !body.contains("request timed out")));
    }

    private static void awaitPort(ClusterMember member) {
        Eventually.holds("the client port is open", () -> {
            try {
                return page(member, "/version").status() == 200;
            } catch (UncheckedIOException notYet) {
                return false;
            }
        });
    }

    private static HttpPage page(ClusterMember member, String path) {
        return HttpPage.get(member.clientUrl() + path);
    }
}
