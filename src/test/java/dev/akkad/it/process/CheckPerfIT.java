package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code etcdctl check perf}: a minute of 150 puts a second, of which it demands 90 %. */
@Group.Clients
@AsProcesses
@AlsoOnEtcd
final class CheckPerfIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final int PUTS_MIN = 60 * 150 * 9 / 10;

    /** Its verdicts on latency are left out: one stall of the machine's disk decides them. */
    @Test
    void aMemberSustainsTheSmallLoad() {
        try (TestCluster cluster = TestCluster.of(1)) {
            String report = cluster.etcdctl().run(LIMIT, "check", "perf").stdout();

            assertThat(report).contains("PASS: Throughput is ").doesNotContain("too many errors");
            assertThat(cluster.client(0).status().getHeader().getRevision()).isGreaterThan(PUTS_MIN);
            assertThat(cluster.client(0).count("/etcdctl-check-perf/", "/etcdctl-check-perf0"))
                    .isZero();
        }
    }
}
