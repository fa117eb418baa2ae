package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart, as the real helm renders it and a real API server judges it. No pod runs. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@SharesTheMachine
final class ChartIT {
    private static final String IMAGE = "image.repository=" + Images.REPOSITORY;

    @TempDir
    static Path directory;

    private static Kube kube;

    /** The operators' own definitions are not at hand, so these accept any spec. */
    @BeforeAll
    static void start() throws IOException, InterruptedException {
        kube = new Kube(directory);
        define("cert-manager.io", "Certificate");
        define("monitoring.coreos.com", "PodMonitor");
        define("monitoring.coreos.com", "PrometheusRule");
    }

    private static void define(String group, String kind) {
        String plural = kind.toLowerCase(Locale.ROOT) + "s";
        kube.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                {"metadata": {"name": "%s.%s"}, "spec": {"group": "%2$s", "scope": "Namespaced",
                 "names": {"plural": "%1$s", "kind": "%s"}, "versions": [{"name": "v1", "served": true, "storage": true,
                 "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                """.formatted(plural, group, kind));
        Eventually.holds(
                kind + " is served",
                () -> kube.find("/apis/" + group + "/v1").stream()
                        .anyMatch(served -> served.findValuesAsText("kind").contains(kind)));
    }

    @AfterAll
    static void stop() {
        kube.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicaCount=3 | kind: NetworkPolicy
            replicaCount=5 | akkad-4=https://akkad-4.akkad.
            replicaCount=1,antiAffinity=preferred,persistence.storageClass=fast | WARNING: with replicaCount=1
            tls.peer.enabled=false,networkPolicy.enabled=false,podDisruptionBudget.enabled=false | akkad-0.akkad:2380
            tls.client.enabled=true,tls.client.extraDnsNames={store.example.org} | --client-cert-auth
            tls.client.enabled=true,tls.client.requireCertificate=false | https://akkad-client.store.svc:2379
            tls.client.enabled=true,tls.certManager.issuerRef.name=ca | commonName: root
            tls.certManager.issuerRef.name=ca,tls.days=90 | renewBefore: 1824h
            updateStrategy=OnDelete,enabled=true | name: akkad-rollout
            tls.peer.existingSecret=mine | secretName: "mine"
            tls.client.enabled=true,tls.client.existingSecret=a,tls.client.existingRootSecret=b | secretName: "b"
            auth.enabled=true | "akkad-root-password", defaultMode: 288, optional: false
            auth.enabled=true,auth.existingSecret=mine | secretName: "mine"
            page.enabled=true | --listen-page-url
            readReplicas.count=2 | name: akkad-replica-client
            audit.enabled=true,audit.level=all | --audit-level=all
            limits[0].client=batch,limits[0].calls-per-second=2000000 | "calls-per-second":2000000
            backup.enabled=true,backup.target=s3://b/p,backup.encryptTo={age1a,age1b} | --encrypt-to=age1a,age1b
            backup.enabled=true,backup.target=s3://b/p,backup.verifySchedule=@daily,backup.identitySecret=k | --newest
            monitoring.podMonitor.enabled=true,monitoring.labels.release=prometheus | kind: PodMonitor
            monitoring.rules.enabled=true,backup.enabled=true,backup.target=s3://b/p | backup", namespace="store"
            monitoring.dashboard.enabled=true | grafana_dashboard
            networkPolicy.clients[0].podSelector.matchLabels.app=web | akkad-controller, akkad-backup]
            nodeSelector.disk=ssd,tolerations[0].key=db,priorityClassName=a,podLabels.a=b,podAnnotations.c=d | disk: ssd
            extraArgs={--snapshot-count=9},extraEnv[0].name=A,extraEnv[0].value=b,javaOptions=-Xmx3g | count=9
            imagePullSecrets[0].name=r,serviceAccount.annotations.role=s3,fullnameOverride=etcd | [etcd-state]
            """)
    void eachSwitchIsLintedAndAcceptedByTheServer(String values, String expected) throws IOException {
        kube.helm("lint", "--strict", Kube.CHART, "--set", IMAGE + "," + values).ok();
        String rendered = install(values).ok();

        assertThat(rendered).contains(expected);
        String manifest = rendered.substring(rendered.indexOf("---"), rendered.indexOf("\nNOTES:"));
        for (JsonNode object : Kube.objects(manifest.replace("\nMANIFEST:", ""))) {
            // helm's own dry run does not send the objects.
            kube.create(Kube.collectionOf(object) + "?dryRun=All&fieldValidation=Strict", object);
            if (object.at("/spec/template").has("spec")) {
                assertThatItsPodIsRestricted(object);
            }
        }
    }

    private static void assertThatItsPodIsRestricted(JsonNode workload) {
        ObjectNode pod = workload.at("/spec/template").deepCopy();
        pod.withObject("/metadata").put("name", "trial");
        pod.withObject("/spec").remove(List.of("serviceAccountName", "priorityClassName"));
        if (workload.path("spec").has("volumeClaimTemplates")) {
            pod.withArray("/spec/volumes").addObject().put("name", "data");
        }
        Eventually.holds(
                "there is an account",
                () -> kube.find(Kube.CORE + "serviceaccounts/default").isPresent());
        kube.create(Kube.CORE + "pods?dryRun=All", pod);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image.repository= | set image.repository
            replicas=5 | replicas
            replicaCount=6 | replicaCount
            tls.peer.enabled=false,auth.enabled=true | need tls.peer.enabled
            tls.client.enabled=true,tls.client.existingSecret=a | set both
            backup.enabled=true | needs backup.target
            """)
    void wrongValuesAreRefusedWithTheReason(String values, String reason) {
        Shell.Result result = install(values);

        assertThat(result.exit()).isNotZero();
        assertThat(result.stderr()).contains(reason);
    }

    private static Shell.Result install(String values) {
        return kube.helm("install", "akkad", Kube.CHART, "--dry-run=server", "--set", IMAGE + "," + values);
    }

    @Test
    void theManifestsAreThoseOfTheChart(@TempDir Path generated) throws IOException {
        Shell.run(
                        Kube.LIMIT,
                        Map.of("HELM", Judges.helm().toString()),
                        List.of("deploy/helm/generate", generated.toString()))
                .ok();

        try (Stream<Path> files = Files.list(Path.of("deploy/kubernetes"))) {
            assertThat(files)
                    .hasSize(4)
                    .allSatisfy(file -> assertThat(file)
                            .as("run deploy/helm/generate")
                            .hasSameTextualContentAs(generated.resolve(file.getFileName())));
        }
    }
}
