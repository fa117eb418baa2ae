package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A real control plane on etcd, with a namespace that enforces the restricted profile, and the real helm. */
final class Kube implements AutoCloseable {
    static final String NAMESPACE = "store";
    static final String CORE = "/api/v1/namespaces/" + NAMESPACE + "/";

    static final String CHART = "deploy/helm/akkad";
    static final Duration LIMIT = Duration.ofMinutes(8);

    /** Those that Kubernetes 1.37 turns on, that 1.34 knows, and that concern the kinds of objects in the chart. */
    static final String NEWER_GATES = "MaxUnavailableStatefulSet=true,DeploymentReplicaSetTerminatingReplicas=true,"
            + "PodTopologyLabelsAdmission=true,RelaxedServiceNameValidation=true,StrictIPCIDRValidation=true";

    static final ObjectMapper JSON = new ObjectMapper();

    private final Process store;
    private final ControlPlane plane;

    private final Map<String, String> helmEnvironment;

    Kube(Path directory) throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(3);
        String storeUrl = "http://127.0.0.1:" + ports.get(0);
        this.store = Leftovers.launch(new ProcessBuilder(
                        Judges.etcd().toString(),
                        "--unsafe-no-fsync",
                        "--data-dir=" + directory.resolve("etcd"),
                        "--listen-client-urls=" + storeUrl,
                        "--advertise-client-urls=" + storeUrl,
                        "--listen-peer-urls=http://127.0.0.1:" + ports.get(1))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("etcd.log").toFile()));
        Programs programs = Programs.in(Judges.kubernetes(), Leftovers::launch);
        Pki pki = Pki.make(programs, directory.resolve("pki"));

        this.plane = new ControlPlane(programs, pki, directory, ports.get(2));
        this.helmEnvironment =
                Map.of("KUBECONFIG", pki.kubeconfig(plane.api().server()).toString(), "HOME", directory.toString());
        plane.startApiServer(List.of(storeUrl), "--feature-gates=" + NEWER_GATES);
        plane.startControllers();
        create("/api/v1/namespaces", """
                {"metadata": {"name": "%s", "labels": {
                  "pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted"}}}
                """.formatted(NAMESPACE));
    }

    Shell.Result helm(String... arguments) {
        return Shell.run(
                LIMIT.plusMinutes(2),
                helmEnvironment,
                Stream.concat(Stream.of(Judges.helm().toString(), "--namespace", NAMESPACE), Stream.of(arguments))
                        .toList());
    }

    /** Empty if it does not exist. */
    Optional<ObjectNode> find(String path) {
        return call(() -> plane.api().get(path), ApiClient.Refusal.NOT_FOUND);
    }

    ObjectNode create(String path, Object json) {
        return call(() -> plane.api().create(path, json.toString()), 0).orElseThrow();
    }

    void delete(String path) {
        call(() -> plane.api().delete(path), 0);
    }

    static List<JsonNode> objects(String yaml) throws IOException {
        return new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(yaml)
                .readAll();
    }

    static String collectionOf(JsonNode object) {
        String version = object.path("apiVersion").asText();
        String plural = (object.path("kind").asText().toLowerCase(Locale.ROOT) + "s").replaceAll("ys$", "ies");
        return (version.contains("/") ? "/apis/" : "/api/") + version + "/namespaces/" + NAMESPACE + "/" + plural;
    }

    private interface Call {
        String run() throws IOException;
    }

    private static Optional<ObjectNode> call(Call call, int... tolerated) {
        try {
            return Optional.of((ObjectNode) JSON.readTree(call.run()));
        } catch (IOException e) {
            if (e instanceof ApiClient.Refusal refusal
                    && IntStream.of(tolerated).anyMatch(status -> status == refusal.status())) {
                return Optional.empty();
            }
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        plane.close();
        Shell.destroy(store);
        store.onExit().join();
    }
}
