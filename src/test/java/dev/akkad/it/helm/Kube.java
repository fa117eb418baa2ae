package dev.akkad.it.helm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.bench.kube.ControlPlane;
import dev.akkad.bench.kube.Pki;
import dev.akkad.bench.kube.Programs;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.kubernetes.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A real control plane on etcd, with a namespace that enforces the restricted profile, and the real helm. */
final class Kube implements AutoCloseable {
    static final String NAMESPACE = "store";
    static final String CORE = "/api/v1/namespaces/" + NAMESPACE + "/";
    static final String APPS = "/apis/apps/v1/namespaces/" + NAMESPACE + "/";
    static final String CHART = "deploy/helm/akkad";
    static final Duration LIMIT = Duration.ofMinutes(8);
    static final ObjectMapper JSON = new ObjectMapper();

    private final Process store;
    private final ControlPlane plane;
    private final int port;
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
        this.port = ports.get(2);
        this.plane = new ControlPlane(programs, pki, directory, port);
        this.helmEnvironment =
                Map.of("KUBECONFIG", pki.kubeconfig(plane.api().server()).toString(), "HOME", directory.toString());
        plane.startApiServer(List.of(storeUrl));
        plane.startControllers();
        create("/api/v1/namespaces", """
                {"metadata": {"name": "%s", "labels": {
                  "pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted"}}}
                """.formatted(NAMESPACE));
    }

    int port() {
        return port;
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

    ObjectNode get(String path) {
        return find(path).orElseThrow(() -> new AssertionError("there is no " + path));
    }

    List<JsonNode> list(String path) {
        return elements(get(path).path("items"));
    }

    ObjectNode create(String path, Object json) {
        return call(() -> plane.api().create(path, json.toString()), 0).orElseThrow();
    }

    /** Changes an object, unless it is gone; again after a conflict. */
    void change(String path, Consumer<ObjectNode> change) {
        Eventually.holds(
                path + " is changed",
                LIMIT,
                () -> find(path)
                        .map(object -> {
                            change.accept(object);
                            return call(
                                            () -> plane.api().replace(path, object.toString()),
                                            ApiClient.Refusal.CONFLICT,
                                            ApiClient.Refusal.NOT_FOUND)
                                    .isPresent();
                        })
                        .orElse(true));
    }

    void delete(String path) {
        var unused = call(() -> plane.api().delete(path), ApiClient.Refusal.NOT_FOUND);
    }

    /** Without a grace period, and not its successor. */
    void erase(String path, String uid) {
        var unused =
                call(() -> plane.api().delete(path, uid, 0), ApiClient.Refusal.NOT_FOUND, ApiClient.Refusal.CONFLICT);
    }

    /** Creates or replaces each object of a manifest. */
    void apply(String yaml) throws IOException {
        for (JsonNode object : objects(yaml)) {
            String all = collectionOf(object);
            String path = all + "/" + object.at("/metadata/name").asText();
            if (find(path).isEmpty()) {
                create(all + "?fieldValidation=Strict", object);
            } else {
                change(path, stored -> stored.set("spec", object.path("spec")));
            }
        }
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

    void createSecret(String name, Map<String, String> data) {
        ObjectNode secret = JSON.createObjectNode();
        secret.putObject("metadata").put("name", name);
        create(CORE + "secrets", secret.set("stringData", JSON.valueToTree(data)));
    }

    /** The values of a secret or a ConfigMap. */
    static Map<String, String> data(JsonNode object) {
        boolean isSecret = object.path("kind").asText().equals("Secret");
        Map<String, String> data = new TreeMap<>();
        object.path("data").properties().forEach(entry -> {
            String text = entry.getValue().asText();
            data.put(entry.getKey(), isSecret ? new String(Base64.getDecoder().decode(text), UTF_8) : text);
        });
        return data;
    }

    static List<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }

    static List<String> texts(JsonNode array) {
        return elements(array).stream().map(JsonNode::asText).toList();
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
