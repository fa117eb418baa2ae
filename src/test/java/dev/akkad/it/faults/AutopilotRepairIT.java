package dev.akkad.it.faults;

import static dev.akkad.it.faults.AutopilotIT.assertVoters;
import static dev.akkad.it.faults.AutopilotIT.awaitLog;
import static dev.akkad.it.faults.AutopilotIT.awaitPromotion;
import static dev.akkad.it.faults.AutopilotIT.wipe;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Autopilot rebuilds a member whose data is damaged, and never from a doubtful source. */
@Group.Autopilot
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class AutopilotRepairIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void changedValueAndDamagedFilesAreRepairedOnce() throws IOException {
        TestCluster cluster = TestCluster.of(3, "--autopilot", "--corrupt-check-time=2s");
        CorruptionIT.corrupt(cluster, 0);
        awaitPromotion(cluster.member(0));
        Eventually.holds(
                "writes resume",
                LIMIT,
                () -> cluster.etcdctl().run("put", "after", "").exit() == 0);
        assertThat(cluster.etcdctl(0).run("get", "k").ok()).contains("right");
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
        assertThat(cluster.etcdctl(0).run("member", "list").ok()).doesNotContain(damaged.peerUrl());
    }

    @Test
    void emptiedMemberCopiesNeitherOfTwoThatDiffer() {
        TestCluster cluster = TestCluster.of(3, "--autopilot");
        CorruptionIT.corrupt(cluster, 0);
        wipe(cluster.member(1));
        cluster.launch(1);

        awaitLog(cluster.member(1), "the leader's own data may be corrupt");
        assertThat(cluster.etcdctl(2).run("get", "k").ok()).contains("right");
        assertThat(cluster.etcdctl(2).run("member", "list").lines()).hasSize(3);
    }

    private static void damage(ClusterMember member, TestCluster cluster) throws IOException {
        member.terminate(LIMIT);
        Files.writeString(member.dataDirectory().resolve("member/identity"), "garbage");
        member.start(cluster.initialCluster());
    }
}
