package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the pre-stop hook {@code deploy/hand-over}. It uses the gateway, so it works with etcd as well. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@SharesTheMachine
@AlsoOnEtcd
final class HandOverIT {
    /** Ten seconds for all its calls, and a busy machine. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @ParameterizedTest
    @EnumSource(Program.class)
    @Group.Api
    void aLeaderHandsOverAndKeepsServing(Program program) {
        try (TestCluster cluster = TestCluster.of(program, 3)) {
            int leader = cluster.leader();
            int follower = cluster.others(leader)[0];

            handOver(cluster.member(follower).clientUrl());
            assertThat(cluster.leader())
                    .as("a follower has nothing to hand over")
                    .isEqualTo(leader);
            handOver(cluster.member(leader).clientUrl());

            assertThat(cluster.leader()).isNotEqualTo(leader);
            cluster.client(leader).execute(Action.Write.put("k", "v"), LIMIT);
        }
    }

    @Test
    void anUnreachableMemberIsNoFailure() {
        handOver("http://127.0.0.1:" + Ports.free(1).get(0));
    }

    private static void handOver(String url) {
        Shell.run(LIMIT, Map.of(), List.of("deploy/hand-over", "--url", url)).ok();
    }
}
