package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three API servers share a cluster, each with the certificate of its tenant. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@AsProcesses
@SharesTheMachine
final class KubeTenantsIT {
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps";
    private static final String VALUE = "v".repeat(200_000);

    private final TestCluster cluster =
            TestCluster.create(1, "--quota-backend-bytes=16MiB", "--auto-compaction-retention=1h");
    private final dev.akkad.Pki clients = new dev.akkad.Pki(cluster.directory(), "clients");
    private final String url = "https://127.0.0.1:" + Ports.free(1).getFirst();

    @Test
    void oneFillsItsLimitAndTheOthersNoticeNothing() throws Exception {
        startCluster();
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, cluster.directory().resolve("pki"));
        try (ControlPlane runaway = plane(programs, pki, "runaway");
                ControlPlane blue = plane(programs, pki, "blue");
                ControlPlane green = plane(programs, pki, "green")) {
            start(runaway, "runaway");
            start(blue, "blue");
            start(green, "green");
            create(runaway.api(), "kept");

            // Without the limit, these would fill the quota.
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            create(runaway.api(), "gone");
                            runaway.api().delete(MAPS + "/gone");
                        }
                    })
                    .hasMessageContaining("database space exceeded");

            for (ControlPlane other : List.of(blue, green)) {
                create(other.api(), "after");
                assertThat(other.api().get(MAPS)).contains("\"after\"").doesNotContain("\"kept\"");
                assertThat(other.api().get("/readyz")).isEqualTo("ok");
            }
            assertThat(List.of("blue", "green"))
                    .allSatisfy(name -> assertThat(cluster.directory().resolve(name + "/kube-apiserver.log"))
                            .content()
                            .doesNotContain("space exceeded"));
            assertThat(runaway.api().get(MAPS + "/kept")).contains(VALUE);
            runaway.api().delete(MAPS + "/kept");
            assertThat(asRoot("alarm list")).isEmpty();
            assertThat(asRoot("tenant list"))
                    .containsOnlyOnce("A compaction helps")
                    .contains("runaway uses");
        }
    }

    private void startCluster() {
        dev.akkad.Pki.Pair server = clients.issue("server");
        cluster.member(0)
                .flags(
                        "--listen-client-urls=" + cluster.member(0).clientUrl() + "," + url,
                        "--cert-file=" + server.certificate(),
                        "--key-file=" + server.key(),
                        "--trusted-ca-file=" + clients.certificate(),
                        "--client-cert-auth");
        cluster.started().enableAuthentication();
    }

    private ControlPlane plane(Programs programs, Pki pki, String name) throws IOException {
        Path directory = Files.createDirectory(cluster.directory().resolve(name));
        return new ControlPlane(programs, pki, directory, Ports.free(1).getFirst());
    }

    private void start(ControlPlane plane, String name) throws IOException, InterruptedException {
        asRoot("tenant add %s --prefix /%<s/ --bytes 4MiB --leases 100".formatted(name));
        dev.akkad.Pki.Pair own = clients.issue(name);
        plane.startApiServer(
                List.of(url),
                "--etcd-prefix=/" + name,
                "--etcd-compaction-interval=0",
                "--etcd-cafile=" + clients.certificate(),
                "--etcd-certfile=" + own.certificate(),
                "--etcd-keyfile=" + own.key());
    }

    private String asRoot(String line) {
        return LocalAkkadctl.run(cluster.member(0).endpoint(), false, line + " --user=root:secret")
                .ok();
    }

    private static void create(ApiClient api, String name) throws IOException {
        api.create(MAPS, "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"k\":\"%s\"}}".formatted(name, VALUE));
    }
}
