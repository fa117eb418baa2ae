package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code etcdctl check perf}: a minute of 150 puts a second. */
@Group.Clients
@AsProcesses
@AlsoOnEtcd
final class CheckPerfIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);

    /** Its verdicts on throughput and latency are left out: they depend on the machine's disk and load. */
    @Test
    void noPutFailsAndNoKeyRemains() {
        try (TestCluster cluster = TestCluster.of(1)) {
            String report = cluster.etcdctl().run(LIMIT, "check", "perf").stdout();

            assertThat(report)
                    .containsPattern("Throughput (is|too low:) \\d+ writes/s")
                    .doesNotContain("too many errors");
            assertThat(cluster.client(0).status().getHeader().getRevision()).isGreaterThan(2);
            assertThat(cluster.client(0).count("/etcdctl-check-perf/", "/etcdctl-check-perf0"))
                    .isZero();
        }
    }
}
