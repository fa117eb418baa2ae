package dev.akkad.ctl.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.ctl.backup.Subject;
import dev.akkad.ctl.bench.kube.ApiClient;
import dev.akkad.ctl.bench.kube.ControlPlane;
import dev.akkad.ctl.bench.kube.Pki;
import dev.akkad.ctl.bench.kube.Programs;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A namespace that the real controller manager has emptied comes back from a backup. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@AsProcesses
final class KubeUndoIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";
    private static final List<String> LISTS = List.of(
            "/api/v1/namespaces?fieldSelector=metadata.name%3Dshop",
            SHOP + "/configmaps", SHOP + "/secrets", SHOP + "/pods", DEPLOYMENTS);

    @Test
    void theObjectsOfADeletedNamespaceReturnWithTheirIds() throws Exception {
        TestCluster cluster = TestCluster.create(1);
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, cluster.directory().resolve("pki"));
        try (Subject subject = new Subject(cluster.started());
                ControlPlane plane = new ControlPlane(
                        programs, pki, cluster.directory(), Ports.free(1).get(0))) {
            plane.startApiServer(List.of(cluster.member(0).clientUrl()));
            plane.startControllers();
            subject.backUpOnce();
            ApiClient api = plane.api();
            api.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"shop\"}}");
            api.create(SHOP + "/secrets", "{\"metadata\":{\"name\":\"key\"},\"data\":{\"a\":\"c2hvcA==\"}}");
            api.create(DEPLOYMENTS, """
                    {"metadata":{"name":"web"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},
                     "template":{"metadata":{"labels":{"app":"web"}},
                     "spec":{"schedulerName":"none","containers":[{"name":"web","image":"web"}]}}}}""");
            // The namespace, its root certificate, the secret, the deployment, its replica set, and three pods.
            Set<String> before = Eventually.find(
                    "the pods exist", LIMIT, () -> Optional.of(ids(api)).filter(ids -> ids.size() == 8));
            long good = subject.revision();
            api.delete(SHOP);
            Eventually.holds("the namespace is gone", LIMIT, () -> ids(api).isEmpty());
            plane.killControllers();
            subject.backUpOnce();
            subject.compact(subject.revision());

            subject.akkadctl(
                            "undo",
                            "/registry/",
                            "--match",
                            "/shop(/|$)",
                            "--to-rev",
                            good,
                            "--from",
                            subject.target(),
                            "--yes")
                    .ok();

            Eventually.holds("the objects are back", LIMIT, () -> ids(api).equals(before));
            assertThat(api.get(SHOP + "/secrets/key")).contains("c2hvcA==");
            assertThat(api.create(SHOP + "/configmaps", "{\"metadata\":{\"name\":\"new\"}}"))
                    .contains("uid");
            plane.startControllers();
            assertThat(ids(api)).containsAll(before);
        }
    }

    private static Set<String> ids(ApiClient api) {
        Set<String> ids = new TreeSet<>();
        try {
            for (String list : LISTS) {
                ids.addAll(new ObjectMapper().readTree(api.get(list)).findValuesAsText("uid"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ids;
    }
}
