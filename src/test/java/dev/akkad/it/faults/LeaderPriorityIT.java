package dev.akkad.it.faults;

import static dev.akkad.it.faults.AutopilotIT.awaitLog;
import static dev.akkad.it.faults.AutopilotIT.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code --leader-priority} decides who leads. */
@Group.Autopilot
@SharesTheMachine
@AsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class LeaderPriorityIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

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
}
