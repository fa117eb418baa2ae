package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.LoggerContext;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Members in this JVM end as processes do, and leave nothing behind. */
@SharesTheMachine
final class TestClusterIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static TestCluster inThisJvm(int size, String... flags) {
        return TestCluster.create(Program.AKKAD, size, flags).in(Form.THIS_JVM);
    }

    /** Without a hand-over, the other of two members gets no pre-vote and stays in its term. */
    @Test
    @Group.Crashes
    void aKilledLeaderHandsNothingOver() {
        TestCluster cluster = inThisJvm(2).started();
        int leader = cluster.leader();
        EtcdClient other = cluster.client(cluster.others(leader)[0]);
        long term = other.status().getRaftTerm();

        cluster.member(leader).kill();

        Eventually.holds("nobody leads", () -> other.status().getLeader() == 0);
        String variables = cluster.member(cluster.others(leader)[0]).clientUrl() + "/debug/vars";
        assertThat(HttpPage.get(variables).body()).contains("\"term\":" + term + ",");
    }

    @Test
    void aKilledMemberKeepsWhatItAcknowledgedAndEachHasItsOwnLog() {
        TestCluster cluster = inThisJvm(3).started();
        cluster.client(0).execute(Action.Write.put("k", "v"), LIMIT);

        cluster.members().forEach(ClusterMember::kill);
        cluster.startAll();

        Result.Found found = (Result.Found) cluster.client(1).execute(Action.Read.of("k"), LIMIT);
        assertThat(found.versions()).hasSize(1);
        for (ClusterMember member : cluster.members()) {
            assertThat(member.log())
                    .containsOnlyOnce("starting an etcd server")
                    .containsOnlyOnce("keyspace open")
                    .contains("\"name\":\"" + member.name() + "\"");
        }
    }

    @Test
    @Group.Crashes
    void aClosedClusterLeavesNoThreadAndNoLogFilter() {
        inThisJvm(1).started().close(); // a lone founder also has a pilot

        TestCluster cluster = inThisJvm(2).started();
        cluster.client(0).execute(Action.Write.put("k", "v"), LIMIT);
        assertThat(cluster.member(0).terminate(LIMIT)).isEqualTo(ExitCode.STOPPED);
        assertThat(threadsOfMembers()).isNotEmpty();

        cluster.close();

        try {
            Eventually.holds("the threads end", () -> threadsOfMembers().isEmpty());
        } finally {
            assertThat(threadsOfMembers()).isEmpty();
        }
        assertThat(((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList())
                .isEmpty();
    }

    private static List<String> threadsOfMembers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getThreadGroup() instanceof MemberThreads)
                .map(Thread::getName)
                .toList();
    }

    @Test
    void aRefusedStartHasItsExitCodeAndItsReason() {
        TestCluster cluster = inThisJvm(1, "--no-such-flag");

        cluster.launch(0);

        assertThat(cluster.member(0).awaitEnd(LIMIT)).isEqualTo(ExitCode.FLAGS);
        assertThat(cluster.member(0).log()).contains("no-such-flag");
    }

    @Test
    void aFailureReportEndsEachStartedMembersLog() {
        TestCluster cluster = inThisJvm(2, "--no-such-flag");
        cluster.launch(0);
        cluster.member(0).awaitEnd(LIMIT);

        assertThat(FailureReport.text("aTest", cluster.members()))
                .startsWith("The log of m1#1 at " + cluster.member(0).endpoint() + ", after aTest failed:\n")
                .contains("no-such-flag")
                .doesNotContain("The log of m2");
    }

    @Test
    void whatNeedsAProcessIsRefused() {
        TestCluster cluster = inThisJvm(1);
        cluster.member(0).environment("AKKAD_JAVA_OPTS", "-Xmx64m");

        assertThatThrownBy(cluster::startAll).hasMessageContaining("@AsProcesses");
    }
}
