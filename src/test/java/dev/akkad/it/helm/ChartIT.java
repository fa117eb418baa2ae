package dev.akkad.it.helm;

import static java.util.stream.Collectors.toMap;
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
import org.junit.jupiter.params.provider.ValueSource;

/** The chart, as the real helm renders it and a real API server with newer gates judges it. No pod runs. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@SharesTheMachine
final class ChartIT {
    private static final String IMAGE = "image.repository=" + Images.REPOSITORY;
    private static final Path CURRENT = Path.of(Kube.CHART);
    private static final String APPS = "/apis/apps/v1/namespaces/" + Kube.NAMESPACE + "/";

    /** With these, the chart has every object that selects pods. */
    private static final String ALL_SELECTORS = IMAGE + ",updateStrategy=OnDelete,readReplicas.count=1,"
            + "backup.enabled=true,backup.target=s3://b/p,monitoring.podMonitor.enabled=true,"
            + "networkPolicy.clients[0].ipBlock.cidr=10.0.0.0/8";

    private static final String OWN_NAMESPACE = "[{\"podSelector\":{}}]";

    @TempDir
    static Path directory;

    private static Kube kube;

    /** The chart of 0.3.0. */
    private static Path released;

    /** The operators' own definitions are not at hand, so these accept any spec. */
    @BeforeAll
    static void start() throws IOException, InterruptedException {
        kube = new Kube(directory);
        released = Charts.unpackRelease(directory.resolve("released"));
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
            updateStrategy=RollingUpdate | set updateStrategy=OnDelete
            replicaCount=5 | akkad-4=https://akkad-4.akkad.
            replicaCount=1,antiAffinity=preferred,persistence.storageClass=fast | WARNING: with replicaCount=1
            tls.peer.enabled=false,networkPolicy.enabled=false,podDisruptionBudget.enabled=false | akkad-0.akkad:2380
            tls.client.enabled=true,tls.client.extraDnsNames={store.example.org} | --client-cert-auth
            tls.client.enabled=true,tls.client.requireCertificate=false | https://akkad-client.store.svc:2379
            tls.client.enabled=true,tls.certManager.issuerRef.name=ca | commonName: root
            tls.certManager.issuerRef.name=ca,tls.days=90 | renewBefore: 1824h
            enabled=true | name: akkad-rollout
            tls.peer.existingSecret=mine | secretName: "mine"
            tls.client.enabled=true,tls.client.existingSecret=a,tls.client.existingRootSecret=b | secretName: "b"
            auth.enabled=true | "akkad-root-password", defaultMode: 288, optional: false
            auth.enabled=true,auth.existingSecret=mine | secretName: "mine"
            page.enabled=true | --listen-page-url
            readReplicas.count=2 | name: akkad-replica-client
            audit.enabled=true,audit.level=all | --audit-level=all
            limits[0].client=batch,limits[0].calls-per-second=2000000 | "calls-per-second":2000000
            backup.enabled=true,backup.target=s3://b/p,backup.encryptTo={age1a,age1b} | --encrypt-to=age1a,age1b
            backup.enabled=true,backup.target=s3://b/p,backup.unencrypted=true | - --unencrypted
            backup.enabled=true,backup.target=s3://b/p,backup.extraArgs={--recipients-file=/r} | --recipients-file=/r
            backup.enabled=true,backup.target=s3://b/p,backup.verifySchedule=@daily,backup.identitySecret=k,\
            backup.encryptTo={age1a} | --newest
            monitoring.podMonitor.enabled=true,monitoring.labels.release=prometheus | kind: PodMonitor
            monitoring.rules.enabled=true,backup.enabled=true,backup.target=s3://b/p,\
            backup.unencrypted=true | backup", namespace="store"
            monitoring.dashboard.enabled=true | grafana_dashboard
            monitoring.dashboard.enabled=true,monitoring.rules.enabled=true | panels
            clusterName=events | name: akkad-events-akkad-client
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
            backup.enabled=true,backup.target=s3://b/p | Set backup.encryptTo, or choose backup.unencrypted=true
            backup.enabled=true,backup.existingSecret=login | a new backup needs a recipient
            backup.enabled=true,backup.target=s3://b/p,backup.encryptTo={age1a},backup.unencrypted=true | contradicts
            networkPolicy.clients=all | networkPolicy/clients
            clusterName=Events | clusterName
            clusterName=events,plainManifests=true | plainManifests leaves out
            clusterName=a-name-of-twenty-nine-letters | more than 40 characters
            fullnameOverride=a,clusterName=a-name-that-is-far-too-long-for-a-label-beside-the-release | more than 63
            """)
    void wrongValuesAreRefusedWithTheReason(String values, String reason) {
        assertRefused(install(values), reason);
    }

    private static Shell.Result install(String values) {
        return kube.helm("install", "akkad", Kube.CHART, "--dry-run=server", "--set", IMAGE + "," + values);
    }

    private static List<JsonNode> render(String release, Path chart, String values) throws IOException {
        return Kube.objects(kube.helm("template", release, chart.toString(), "--no-hooks", "--set", values)
                .ok());
    }

    /** No pod runs, so the Job of the hook would never end. */
    private static Shell.Result apply(String release, Path chart, String values, String... flags) {
        return kube.helm(Stream.concat(
                        Stream.of("upgrade", "--install", release, chart.toString(), "--no-hooks", "--set", values),
                        Stream.of(flags))
                .toArray(String[]::new));
    }

    private static JsonNode statefulSet(String name) {
        return kube.find(APPS + "statefulsets/" + name).orElseThrow();
    }

    private static String nameOf(JsonNode object) {
        return object.path("kind").asText() + " " + object.at("/metadata/name").asText();
    }

    /** Of a Service, a workload, a budget, a policy, a monitor, and a pod's anti-affinity. */
    private static List<JsonNode> selectorsOf(JsonNode object) {
        return Stream.of("selector", "podSelector", "labelSelector")
                .flatMap(field -> object.findValues(field).stream())
                .toList();
    }

    private static boolean selects(JsonNode selector, JsonNode workload) {
        JsonNode labels = workload.at("/spec/template/metadata/labels");
        JsonNode required = selector.has("matchLabels") ? selector.path("matchLabels") : selector;
        for (JsonNode expression : selector.path("matchExpressions")) {
            JsonNode label = labels.path(expression.path("key").asText());
            if (expression.path("values").valueStream().noneMatch(label::equals)) {
                return false;
            }
        }
        return required.propertyStream().allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            akkad | replicaCount=3
            orders | replicaCount=3
            orders | fullnameOverride=etcd
            a-release-whose-name-is-cut-at-a-hyphen-near-its-end | replicaCount=3
            """)
    void withoutAClusterNameTheNamesAndSelectorsAreThoseOfTheRelease(String release, String values) throws IOException {
        List<JsonNode> before = render(release, released, ALL_SELECTORS + "," + values);
        List<JsonNode> after = render(release, CURRENT, ALL_SELECTORS + "," + values);

        assertThat(before).flatMap(ChartIT::selectorsOf).isNotEmpty();
        assertThat(after.stream().collect(toMap(ChartIT::nameOf, ChartIT::selectorsOf)))
                .isEqualTo(before.stream().collect(toMap(ChartIT::nameOf, ChartIT::selectorsOf)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "events.clusterName=events",
                "main.clusterName=main,events.clusterName=events",
                "main.fullnameOverride=main,events.fullnameOverride=events,events.clusterName=events"
            })
    void eachAliasSelectsOnlyItsOwnPods(String values, @TempDir Path parent) throws IOException {
        List<JsonNode> objects =
                render("site", Charts.withTwoAliases(parent, CURRENT), forBoth(ALL_SELECTORS) + "," + values);

        assertThat(objects).map(ChartIT::nameOf).doesNotHaveDuplicates();
        assertThat(objects)
                .filteredOn(object -> nameOf(object).startsWith("StatefulSet"))
                .hasSize(4);
        for (JsonNode object : objects) {
            for (JsonNode selector : selectorsOf(object)) {
                assertThat(objects)
                        .as("the pods that %s selects", nameOf(object))
                        .filteredOn(workload -> selects(selector, workload))
                        .map(ChartIT::aliasOf)
                        .containsOnly(aliasOf(object));
            }
        }
    }

    private static String aliasOf(JsonNode object) {
        return object.at("/metadata/labels/helm.sh~1chart").asText();
    }

    private static String forBoth(String values) {
        return Charts.under("main", values) + "," + Charts.under("events", values);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            main.replicaCount=3 | instance=site: give the new one a clusterName
            main.fullnameOverride=main,events.fullnameOverride=events | instance=site: give the new one a clusterName
            main.clusterName=a,events.clusterName=a | instance=site.a: give
            main.fullnameOverride=a,events.fullnameOverride=a,events.clusterName=b | the name a: choose another
            main.fullnameOverride=a,events.fullnameOverride=a-replica,events.clusterName=b | the name a-replica: choose
            """)
    void aliasesThatWouldMixAreRefusedWithoutAServer(String values, String reason, @TempDir Path parent)
            throws IOException {
        String chart = Charts.withTwoAliases(parent, CURRENT).toString();

        assertRefused(kube.helm("template", "site", chart, "--set", forBoth(IMAGE) + "," + values), reason);
    }

    private static void assertRefused(Shell.Result result, String... reason) {
        assertThat(result.exit()).isNotZero();
        assertThat(result.stderr()).contains(reason);
    }

    @Test
    void aRunningClusterKeepsItsClusterName(@TempDir Path parent) throws IOException {
        Path chart = Charts.withTwoAliases(parent, CURRENT);
        String values = forBoth(IMAGE) + ",events.clusterName=events,events.fullnameOverride=kept-events";
        apply("kept", chart, values).ok();

        assertRefused(apply("kept", chart, values + ",main.clusterName=main"), "kept-akkad was installed with \"\"");
        assertRefused(
                apply("kept", chart, values + ",events.clusterName=other"),
                "kept-events was installed with \"events\"");
    }

    /** The server fills in {@code maxUnavailable}, which it then refuses beside {@code OnDelete}. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theReleaseGetsOnDeleteAndIsSwitchedBackAndForth(boolean isServerSide) {
        String release = "akkad-" + isServerSide;
        String mode = "--server-side=" + isServerSide;
        String values = IMAGE + ",networkPolicy.clients=namespace";
        apply(release, released, IMAGE, mode).ok();
        assertThat(strategyOf(release).at("/rollingUpdate/maxUnavailable").asInt())
                .isEqualTo(1);

        apply(release, CURRENT, values, mode, "--reset-then-reuse-values").ok();
        assertThat(strategyOf(release).path("type").asText()).isEqualTo("OnDelete");

        for (String strategy : List.of("RollingUpdate", "OnDelete")) {
            apply(release, CURRENT, values + ",updateStrategy=" + strategy, mode)
                    .ok();
            assertThat(strategyOf(release).path("type").asText()).isEqualTo(strategy);
        }
    }

    private static JsonNode strategyOf(String name) {
        return statefulSet(name).at("/spec/updateStrategy");
    }

    /** The peers that the live policy admits to a port; missing if it admits anybody. */
    private static JsonNode admitted(String name, int port) {
        return kube.find("/apis/networking.k8s.io/v1/namespaces/" + Kube.NAMESPACE + "/networkpolicies/" + name)
                .orElseThrow()
                .at("/spec/ingress")
                .valueStream()
                .filter(rule -> rule.at("/ports/0/port").asInt() == port)
                .findFirst()
                .orElseThrow()
                .path("from");
    }

    @Test
    void asInstalledTheControllerUpdatesAndOnlyTheMetricsAreOpenToOtherNamespaces() {
        apply("akkad-new", CURRENT, IMAGE).ok();
        apply("akkad-new", CURRENT, IMAGE + ",replicaCount=5").ok();

        assertThat(strategyOf("akkad-new").path("type").asText()).isEqualTo("OnDelete");
        assertThat(statefulSet("akkad-new")
                        .at("/metadata/annotations/updated-by")
                        .asText())
                .isEqualTo("controller");
        assertThat(admitted("akkad-new", 2379)).hasToString(OWN_NAMESPACE);
        assertThat(admitted("akkad-new", 2381).isMissingNode()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset-values", "reuse-values", "reset-then-reuse-values"})
    void anOpenReleaseIsUpgradedOnlyOnceItsClientsAreChosen(String mode) {
        String release = "akkad-" + mode;
        String flag = "--" + mode;
        apply(release, released, IMAGE).ok();
        JsonNode spec = statefulSet(release).path("spec");

        assertRefused(apply(release, CURRENT, IMAGE, flag), "admits anybody", "networkPolicy.clients=namespace");
        assertThat(statefulSet(release).path("spec")).isEqualTo(spec);

        apply(release, CURRENT, IMAGE + ",networkPolicy.clients=anybody", flag).ok();
        assertThat(admitted(release, 2379).isMissingNode()).isTrue();
        assertRefused(apply(release, CURRENT, IMAGE, "--reset-values"), "admits anybody");

        apply(release, CURRENT, IMAGE + ",networkPolicy.clients=namespace", flag)
                .ok();
        assertThat(admitted(release, 2379)).hasToString(OWN_NAMESPACE);
    }

    @Test
    void aReleaseThatHasChosenItsClientsKeepsExactlyThose() {
        String values = IMAGE + ",networkPolicy.clients[0].podSelector.matchLabels.app=web";
        apply("akkad-chosen", released, values).ok();
        JsonNode before = admitted("akkad-chosen", 2379);

        apply("akkad-chosen", CURRENT, IMAGE, "--reset-then-reuse-values").ok();

        assertThat(admitted("akkad-chosen", 2379)).isEqualTo(before).hasSize(2);
    }

    @Test
    void aReleaseWithoutAPolicyHasNothingToChoose() {
        apply("akkad-bare", released, IMAGE + ",networkPolicy.enabled=false").ok();

        assertThat(apply("akkad-bare", CURRENT, IMAGE, "--reset-then-reuse-values")
                        .ok())
                .doesNotContain("network policy");
    }

    @Test
    void anUnencryptedBackupOfTheReleaseGoesOnButNoNewOneBegins() throws IOException {
        String values = IMAGE + ",networkPolicy.enabled=false";
        String backup = values + ",backup.enabled=true,backup.target=s3://b/p";
        apply("akkad-backed", released, backup).ok();
        apply("akkad-unbacked", released, values).ok();

        apply("akkad-backed", CURRENT, backup).ok();
        apply("akkad-backed", CURRENT, values, "--reuse-values").ok();
        assertThat(render("akkad-backed", CURRENT, backup))
                .as("as Argo CD renders it")
                .map(ChartIT::nameOf)
                .contains("Deployment akkad-backed-backup");

        assertRefused(apply("akkad-backed", CURRENT, backup + "2"), "a new backup needs a recipient");
        assertRefused(apply("akkad-unbacked", CURRENT, backup), "a new backup needs a recipient");
    }

    @Test
    void aNewBackupNeedsAChoiceAlsoInANamespaceThatDoesNotExistYet() {
        String values = IMAGE + ",backup.enabled=true,backup.target=s3://b/p";

        assertRefused(
                apply("akkad", CURRENT, values, "--namespace=fresh", "--create-namespace"), "backup.unencrypted=true");
    }

    /** Argo CD syncs by itself only if an object differs that is no hook. */
    @ParameterizedTest
    @ValueSource(strings = {"tls.renewal=2", "tls.days=365", "tls.client.extraDnsNames={store.example.org}"})
    void aRequestForCertificatesChangesMoreThanHooksButNoPod(String change) throws IOException {
        String values = IMAGE + ",tls.client.enabled=true";
        List<JsonNode> before = render("akkad", CURRENT, values);
        List<JsonNode> after = render("akkad", CURRENT, values + "," + change);

        assertThat(after).isNotEqualTo(before);
        assertThat(specsThatServe(after)).isNotEmpty().isEqualTo(specsThatServe(before));
    }

    /** The pod that Helm waits for is replaced at every change. */
    private static List<JsonNode> specsThatServe(List<JsonNode> objects) {
        return objects.stream()
                .filter(object -> !nameOf(object).equals("Deployment akkad-rollout"))
                .map(object -> object.path("spec"))
                .toList();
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
