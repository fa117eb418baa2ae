package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The API server begins each compaction with a put, which NOSPACE refuses; so the autopilot must compact. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@AsProcesses
@SharesTheMachine
final class KubeQuotaIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps";
    private static final String VALUE = "v".repeat(200_000);

    @Test
    void aQuotaFilledWithHistoryHealsWithoutACommand() throws Exception {
        TestCluster cluster = TestCluster.create(
                1, "--autopilot", "--nospace-compaction-retention=2s", "--quota-backend-bytes=4000000");
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, cluster.directory().resolve("pki"));
        try (ControlPlane plane = new ControlPlane(
                programs, pki, cluster.directory(), Ports.free(1).get(0))) {
            plane.startApiServer(KubeControlPlaneIT.startWithTls(cluster, pki));
            ApiClient api = plane.api();
            create(api, "kept");

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            create(api, "gone");
                            api.delete(MAPS + "/gone");
                        }
                    })
                    .hasMessageContaining("database space exceeded");
            Eventually.holds(
                    "the alarms end",
                    LIMIT,
                    () -> cluster.etcdctl().run("alarm", "list").ok().isEmpty());

            create(api, "after");
            assertThat(api.get(MAPS + "/kept")).contains(VALUE);
            assertThat(api.get(MAPS)).contains("\"kept\"", "\"after\"");
            plane.checkRunning();
        }
    }

    private static void create(ApiClient api, String name) throws IOException {
        api.create(MAPS, "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"k\":\"%s\"}}".formatted(name, VALUE));
    }
}
