package dev.akkad.server.tracing;

import static org.assertj.core.api.Assertions.assertThat;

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
import dev.akkad.server.tracing.SpanCollector.Received;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real API server and a member send their spans to one collector. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@AsProcesses
@SharesTheMachine
final class KubeTracingIT {
    private static final String KEY = "/registry/namespaces/traced";

    @Test
    void aWriteAppearsUnderTheRequestThatCausedIt() throws Exception {
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        try (SpanCollector collector = new SpanCollector();
                TestCluster cluster = TestCluster.of(1, collector.flags(0));
                ControlPlane plane = new ControlPlane(
                        programs,
                        Pki.make(programs, cluster.directory().resolve("pki")),
                        cluster.directory(),
                        Ports.free(1).get(0))) {
            Path settings =
                    Files.writeString(cluster.directory().resolve("tracing.yaml"), """
                    apiVersion: apiserver.config.k8s.io/v1
                    kind: TracingConfiguration
                    endpoint: %s
                    samplingRatePerMillion: 1000000
                    """.formatted(collector.address()));
            plane.startApiServer(List.of(cluster.member(0).clientUrl()), "--tracing-config-file=" + settings);

            plane.api().create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"traced\"}}");

            List<String> path =
                    Eventually.find("the whole trace has arrived", Duration.ofMinutes(2), () -> pathToRoot(collector));
            assertThat(path)
                    .startsWith("etcd: txn", "etcd: etcdserverpb.KV/Txn", "apiserver: etcdserverpb.KV/Txn")
                    .contains("apiserver: POST /api/v1/namespaces");
        }
    }

    private static Optional<List<String>> pathToRoot(SpanCollector collector) {
        List<String> path = new ArrayList<>();
        Optional<Received> span = collector.named("txn").stream()
                .filter(txn -> KEY.equals(txn.attributes().get("success_first_key")))
                .findFirst();
        for (; span.isPresent(); span = collector.parentOf(span.get())) {
            path.add(span.get().resource().get("service.name") + ": "
                    + span.get().name());
            if (span.get().parent().isEmpty()) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }
}
