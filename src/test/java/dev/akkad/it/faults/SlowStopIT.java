package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.Labs;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader gets SIGTERM while its messages take a second to arrive, as they do in an overloaded cluster. */
@Group.Lifecycle
@AsProcesses
@Timeout(300)
final class SlowStopIT {
    private static final Duration LIMIT = Duration.ofSeconds(50);

    @Test
    void itAnswersItsCallsAndHandsOverBeforeItExits() {
        try (Labs labs = Labs.start(3, "--election-timeout=5000")) {
            int index = labs.cluster().leader();
            ClusterMember leader = labs.cluster().member(index);
            EtcdClient client = labs.cluster().client(index);
            client.execute(Action.Write.put("first", "v"), LIMIT);
            long term = client.status().getRaftTerm();
            labs.fault(index, "link", Map.of("peer", "all", "direction", "out", "delayMillis", 1000));
            CompletableFuture<Result> put =
                    CompletableFuture.supplyAsync(() -> client.execute(Action.Write.put("last", "v"), LIMIT));
            Eventually.holds(
                    "the put has arrived",
                    LIMIT,
                    () -> put.isDone() || leader.metric("etcd_server_proposals_pending") > 0);

            assertThat(leader.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED);

            assertThat(put.join()).isInstanceOf(Result.Wrote.class);
            assertThat(leader.log())
                    .as("it has seen its successor's election")
                    .contains("at term " + (term + 1))
                    .doesNotContain("did not stop in time");
        }
    }
}
