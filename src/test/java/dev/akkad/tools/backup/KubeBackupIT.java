package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.storage.MinIo;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real control plane, whose backup is encrypted and goes to MinIO behind a private CA. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Group.Kubernetes
@AsProcesses
@SharesTheMachine
final class KubeBackupIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TARGET = "s3://" + MinIo.BUCKET + "/prod";
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String NEIGHBOUR = "/api/v1/namespaces/prod";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/shop/deployments";
    private static final List<String> OF_SHOP = List.of(
            "/api/v1/namespaces?fieldSelector=metadata.name%3Dshop",
            SHOP + "/configmaps", SHOP + "/secrets", SHOP + "/pods", DEPLOYMENTS);
    private static final List<String> OF_ALL = List.of(
            "/api/v1/namespaces",
            "/api/v1/nodes",
            "/api/v1/configmaps",
            "/api/v1/secrets",
            "/api/v1/pods",
            "/api/v1/services",
            "/api/v1/serviceaccounts",
            "/apis/apps/v1/deployments",
            "/apis/apps/v1/replicasets",
            "/apis/rbac.authorization.k8s.io/v1/clusterroles");

    private final TestCluster cluster = TestCluster.create(3);
    private final Key key = Key.in(cluster.directory(), "backup");

    @Test
    void aDeletedNamespaceReturnsAndThenTheWholeClusterDoes() throws Exception {
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, cluster.directory().resolve("pki"));
        try (Subject subject = new Subject(cluster.started());
                MinIo storage =
                        new MinIo(Files.createDirectory(cluster.directory().resolve("minio")));
                ControlPlane plane = new ControlPlane(
                        programs, pki, cluster.directory(), Ports.free(1).get(0))) {
            try (Etcdctl.Running backup = startBackup(storage)) {
                start(plane);
                Eventually.holds(
                        "there is a snapshot", LIMIT, () -> backup.output().contains("stored a snapshot"));
                assertThatTheManifestsAreAccepted(plane.api());
                undoADeletedNamespace(subject, plane, storage);
                plane.killControllers();
                backup.process().destroy();
                assertThat(backup.process().onExit().join().exitValue())
                        .as(backup.output())
                        .isZero();
            }
            recoverFromTheLossOfAllDisks(plane, storage);
        }
    }

    private Etcdctl.Running startBackup(MinIo storage) throws IOException {
        Path log = cluster.directory().resolve("backup.log");
        ProcessBuilder builder = new ProcessBuilder(storage.command(
                "akkadctl",
                "backup",
                "run",
                TARGET,
                key.encryptTo(),
                "--changes-interval=200ms",
                "--endpoints=" + cluster.endpoints()));
        builder.environment().putAll(storage.environment(MinIo.ADMIN));
        return new Etcdctl.Running(
                Leftovers.launch(builder.redirectErrorStream(true).redirectOutput(log.toFile())), log);
    }

    private void start(ControlPlane plane) throws IOException, InterruptedException {
        plane.startApiServer(
                cluster.members().stream().map(ClusterMember::clientUrl).toList());
        plane.startControllers();
    }

    private static void assertThatTheManifestsAreAccepted(ApiClient api) throws IOException {
        for (String name : List.of("akkad-backup.yaml", "akkad-backup-kubeadm.yaml")) {
            // The Deployment follows its service account.
            JsonNode manifest = new YAMLMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(Path.of("deploy/kubernetes", name).toFile())
                    .readAll()
                    .get(1);
            assertThat(api.create(
                            "/apis/apps/v1/namespaces/kube-system/deployments?dryRun=All&fieldValidation=Strict",
                            manifest.toString()))
                    .contains("uid");
        }
    }

    private void undoADeletedNamespace(Subject subject, ControlPlane plane, MinIo storage) throws Exception {
        ApiClient api = plane.api();
        api.create("/api/v1/namespaces", named("shop"));
        api.create("/api/v1/namespaces", named("prod"));
        api.create(NEIGHBOUR + "/configmaps", named("shop"));
        api.create(SHOP + "/secrets", "{\"metadata\":{\"name\":\"key\"},\"data\":{\"a\":\"c2hvcA==\"}}");
        api.create(DEPLOYMENTS, """
                {"metadata":{"name":"web"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},
                 "template":{"metadata":{"labels":{"app":"web"}},
                 "spec":{"schedulerName":"none","containers":[{"name":"web","image":"web"}]}}}}""");
        // The namespace, its root certificate, the secret, the deployment, its replica set, and three pods.
        Set<String> before = Eventually.find(
                "the pods exist", LIMIT, () -> Optional.of(ids(api, OF_SHOP)).filter(ids -> ids.size() == 8));
        Instant good = timeThatTheBackupKnows(subject, storage);
        api.delete(SHOP);
        api.delete(NEIGHBOUR + "/configmaps/shop");
        api.create(NEIGHBOUR + "/secrets", named("shop"));
        Eventually.holds("the namespace is gone", LIMIT, () -> ids(api, OF_SHOP).isEmpty());
        plane.killControllers();
        String neighbour = api.get(NEIGHBOUR + "/secrets/shop");

        storage.run(
                        storage.environment(MinIo.ADMIN),
                        "akkadctl",
                        "undo",
                        "--namespace=shop",
                        "--to-time",
                        good,
                        "--from",
                        TARGET,
                        "--identity",
                        key.identity(),
                        "--endpoints=" + cluster.endpoints(),
                        "--yes")
                .ok();

        Eventually.holds("the objects are back", LIMIT, () -> ids(api, OF_SHOP).equals(before));
        assertThat(api.get(SHOP + "/secrets/key")).contains("c2hvcA==");
        assertThat(api.get(NEIGHBOUR + "/secrets/shop")).isEqualTo(neighbour);
        assertThatThrownBy(() -> api.get(NEIGHBOUR + "/configmaps/shop")).hasMessageContaining("404");
        assertThat(api.create(SHOP + "/configmaps", named("new"))).contains("uid");
        plane.startControllers();
        assertThat(ids(api, OF_SHOP)).containsAll(before);
    }

    /** On a busy machine changes arrive late, and the backup then refuses a time among them. */
    private Instant timeThatTheBackupKnows(Subject subject, MinIo storage) {
        long revision = subject.revision();
        Map<String, String> environment = storage.environment(MinIo.ADMIN);
        return Eventually.find("the backup knows a time after revision " + revision, LIMIT, () -> {
            Instant time = Instant.now();
            storage.run(environment, "akkadutl", "backup", "list", TARGET).ok();
            subject.put("tick", "");
            Shell.Result pinned = storage.run(
                    environment, "akkadutl", "backup", "pin", TARGET, "--time", time, "--identity", key.identity());
            return Optional.of(time)
                    .filter(unused ->
                            pinned.exit() == 0 && Long.parseLong(pinned.ok().split(" ", -1)[2]) >= revision);
        });
    }

    private void recoverFromTheLossOfAllDisks(ControlPlane plane, MinIo storage) throws Exception {
        Set<String> before = ids(plane.api(), OF_ALL);
        plane.kill();
        cluster.members().forEach(ClusterMember::kill);

        for (ClusterMember member : cluster.members()) {
            FileTree.delete(member.dataDirectory());
            Stream<String> flags =
                    member.command(cluster.initialCluster()).stream().skip(1);
            storage.run(
                            storage.environment(MinIo.ADMIN),
                            "akkadutl",
                            Stream.concat(
                                            Stream.of(
                                                    "backup", "restore", TARGET, "--identity=" + key.identity(), "--"),
                                            flags)
                                    .toArray())
                    .ok();
        }
        cluster.startAll();
        start(plane);

        assertThat(ids(plane.api(), OF_ALL)).containsAll(before);
        assertThat(plane.api().get(SHOP + "/secrets/key")).contains("c2hvcA==");
    }

    private static String named(String name) {
        return "{\"metadata\":{\"name\":\"" + name + "\"}}";
    }

    private static Set<String> ids(ApiClient api, List<String> lists) {
        Set<String> ids = new TreeSet<>();
        try {
            for (String list : lists) {
                ids.addAll(new ObjectMapper().readTree(api.get(list)).findValuesAsText("uid"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ids;
    }
}
