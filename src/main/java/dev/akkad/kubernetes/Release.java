package dev.akkad.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.cli.parser.Failure;
import dev.akkad.input.Typed;
import dev.akkad.tls.ClientTls;
import dev.akkad.tls.TlsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The objects of one Helm release at the API server. */
final class Release {
    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
    private static final int CONFLICTS_MAX = 20;

    /** Shorter than usual: a member whose pod the controller deletes has no majority to hand anything over to. */
    private static final int GRACE_SECONDS = 10;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The state as of one read. */
    final class Stored {
        private final ObjectNode configMap;
        private final Map<String, String> read = new HashMap<>();
        private final ClusterState state;

        private Stored(ObjectNode configMap) {
            this.configMap = configMap;
            configMap
                    .path("data")
                    .properties()
                    .forEach(each -> read.put(each.getKey(), each.getValue().asText()));
            this.state = new ClusterState(read);
        }

        ClusterState state() {
            return state;
        }

        /** Returns false, and stores nothing, if somebody else has changed the state since it was read. */
        boolean save() throws IOException {
            if (state.data().equals(read)) {
                return true;
            }
            configMap.set("data", JSON.valueToTree(state.data()));
            try {
                api.replace(statePath(), configMap.toString());
                return true;
            } catch (ApiClient.Refusal e) {
                requireStatus(e, ApiClient.Refusal.CONFLICT);
                return false;
            }
        }
    }

    private final ApiClient api;
    private final String namespace;
    private final String name;

    private Release(ApiClient api, String namespace, String name) {
        this.api = api;
        this.namespace = namespace;
        this.name = name;
    }

    /** The release that this pod belongs to. */
    static Release ofThisPod() throws Failure, IOException {
        String name = variable("AKKAD_STATEFULSET");
        String host = variable("KUBERNETES_SERVICE_HOST");
        String server =
                "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + variable("KUBERNETES_SERVICE_PORT");
        try {
            ClientTls tls = new ClientTls(ACCOUNT.resolve("ca.crt"), null, null, false);
            return new Release(
                    new ApiClient(server, tls::sockets, Release::token, SILENCE_MAX),
                    Files.readString(ACCOUNT.resolve("namespace")).strip(),
                    name);
        } catch (TlsException e) {
            throw new Failure(Failure.BAD_CONNECTION, e.text());
        }
    }

    static String variable(String name) throws Failure {
        String value = Typed.environment().getOrDefault(name, "");
        if (value.isEmpty()) {
            throw new Failure(Failure.ERROR, name + " is not set")
                    .withHint("akkadctl: this command runs in the pods of akkad's Helm chart; see docs/HELM.md");
        }
        return value;
    }

    /** The kubelet renews it every hour. */
    private static String token() {
        try {
            return Files.readString(ACCOUNT.resolve("token")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Stored read() throws IOException {
        return new Stored((ObjectNode) JSON.readTree(api.get(statePath())));
    }

    /** Applies the change to the current state, and again after each conflict. Returns its last result. */
    <T> T update(Function<ClusterState, T> change) throws IOException {
        for (int i = 0; i < CONFLICTS_MAX; i++) {
            Stored stored = read();
            T result = change.apply(stored.state());
            if (stored.save()) {
                return result;
            }
        }
        throw new IOException("the ConfigMap " + name + "-state keeps changing");
    }

    private String statePath() {
        return core("configmaps/" + name + "-state");
    }

    Scale scale() throws IOException {
        return new Scale(name, size(name), size(name + Scale.REPLICA_SUFFIX));
    }

    /** 0 if it does not exist. */
    private int size(String set) throws IOException {
        try {
            return statefulSet(set).at("/spec/replicas").asInt();
        } catch (ApiClient.Refusal e) {
            requireStatus(e, ApiClient.Refusal.NOT_FOUND);
            return 0;
        }
    }

    private JsonNode statefulSet(String set) throws IOException {
        return JSON.readTree(api.get("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + set));
    }

    List<Pod> pods() throws IOException {
        List<Pod> pods = new ArrayList<>();
        String path = core("pods?labelSelector=app.kubernetes.io/name+in+(akkad,akkad-replica)");
        for (JsonNode pod : JSON.readTree(api.get(path)).path("items")) {
            if (Scale.isPodOf(name, pod.at("/metadata/name").asText())) {
                pods.add(pod(pod));
            }
        }
        return pods;
    }

    private static Pod pod(JsonNode pod) {
        JsonNode member = find(pod.at("/status/containerStatuses"), "name", "akkad");
        return new Pod(
                pod.at("/metadata/name").asText(),
                pod.at("/metadata/uid").asText(),
                pod.path("metadata").has("deletionTimestamp"),
                find(pod.at("/status/initContainerStatuses"), "name", "prepare")
                        .path("state")
                        .has("running"),
                member.path("state").has("running"),
                // Unlike the container's status, this is also cleared when the node is lost.
                find(pod.at("/status/conditions"), "type", "Ready")
                        .path("status")
                        .asText()
                        .equals("True"),
                member.at("/lastState/terminated/exitCode").asInt(-1) == 0);
    }

    private static JsonNode find(JsonNode list, String field, String value) {
        for (JsonNode element : list) {
            if (element.path(field).asText().equals(value)) {
                return element;
            }
        }
        return JSON.missingNode();
    }

    void delete(Pod pod) throws IOException {
        api.delete(core("pods/" + pod.name()), pod.uid(), GRACE_SECONDS);
    }

    /** Shown by {@code kubectl describe statefulset}. */
    void publishEvent(Rules.Condition condition, String message) throws IOException {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode event = JSON.createObjectNode()
                .put("type", condition.isWarning ? "Warning" : "Normal")
                .put("reason", condition.reason)
                .put("message", message)
                .put("firstTimestamp", now)
                .put("lastTimestamp", now);
        event.putObject("metadata").put("generateName", name + ".state-");
        event.putObject("source").put("component", name + "-controller");
        event.putObject("involvedObject")
                .put("apiVersion", "apps/v1")
                .put("kind", "StatefulSet")
                .put("namespace", namespace)
                .put("name", name)
                .put("uid", statefulSet(name).at("/metadata/uid").asText());
        api.create(core("events"), event.toString());
    }

    private String core(String resource) {
        return "/api/v1/namespaces/" + namespace + "/" + resource;
    }

    private static void requireStatus(ApiClient.Refusal refusal, int expected) throws ApiClient.Refusal {
        if (refusal.status() != expected) {
            throw refusal;
        }
    }
}
