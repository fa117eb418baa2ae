package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.input.Typed;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The objects of one Helm release at the API server.
 *
 * @param name of the voters' StatefulSet
 */
record Release(Namespace namespace, String name) {
    private static final int CONFLICTS_MAX = 20;

    /** Shorter than usual: a member that stops for a recovery has no majority to hand anything over to. */
    private static final int GRACE_SECONDS = 10;

    /** Longer than the pre-stop hook waits while its member is needed. */
    private static final int UPDATE_GRACE_SECONDS = 600;

    private static final ObjectMapper JSON = new ObjectMapper();

    @FunctionalInterface
    interface Change {
        void apply(ClusterState state) throws Failure;
    }

    static Release ofThisPod() throws Failure, IOException {
        String name = Namespace.variable("AKKAD_STATEFULSET");
        return new Release(Namespace.ofThisPod(), name);
    }

    ConfigMap read() throws IOException {
        return ConfigMap.read(namespace, name + "-state");
    }

    /** Under the manifests of an older release, members may write only the state's. */
    ConfigMap readReports() throws IOException {
        return ConfigMap.read(namespace, Typed.environment().getOrDefault("AKKAD_REPORTS", name + "-state"));
    }

    /** Applies the change to the current state, and again after each conflict. */
    void update(Change change) throws Failure, IOException {
        for (int i = 0; i < CONFLICTS_MAX; i++) {
            ConfigMap stored = read();
            ClusterState state = stored.state();
            change.apply(state);
            if (stored.save(state)) {
                return;
            }
        }
        throw new IOException("the ConfigMap " + name + "-state keeps changing");
    }

    Peers peers() {
        return new Peers(name);
    }

    StatefulSets statefulSets() throws IOException {
        return new StatefulSets(name, statefulSet(name), statefulSet(name + Scale.REPLICA_SUFFIX));
    }

    private JsonNode statefulSet(String set) throws IOException {
        return namespace.find("statefulsets/" + set);
    }

    Volumes volumes() throws IOException {
        Map<String, Report> reports = Report.allIn(readReports().data());
        JsonNode items = namespace
                .find("pods?labelSelector=app.kubernetes.io/name+in+(akkad,akkad-replica)")
                .path("items");
        StatefulSets sets = statefulSets(); // later, or a pod of the next template would seem outdated
        List<Pod> pods = new ArrayList<>();
        for (JsonNode pod : items) {
            if (Scale.isPodOf(name, pod.at("/metadata/name").asText())) {
                pods.add(sets.pod(pod));
            }
        }
        return new Volumes(namespace.name(), sets.scale(), pods, reports);
    }

    /** By their names, because a member may list no pods. */
    List<Pod> voters(StatefulSets sets) throws IOException {
        List<Pod> pods = new ArrayList<>();
        for (String pod : sets.scale().voterPods()) {
            if (namespace.find("pods/" + pod) instanceof ObjectNode found) {
                pods.add(sets.pod(found));
            }
        }
        return pods;
    }

    void restart(Pod pod) throws IOException {
        delete(pod, GRACE_SECONDS);
    }

    void replace(Pod pod) throws IOException {
        delete(pod, pod.isRunning() ? UPDATE_GRACE_SECONDS : GRACE_SECONDS);
    }

    private void delete(Pod pod, int graceSeconds) throws IOException {
        namespace.api().delete(namespace.absolute("pods/" + pod.name()), pod.uid(), graceSeconds);
    }

    /** Shown by {@code kubectl describe statefulset}. */
    void publishEvent(Reconciler.Condition condition, String message) throws IOException {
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
                .put("namespace", namespace.name())
                .put("name", name)
                .put("uid", statefulSet(name).at("/metadata/uid").asText());
        namespace.api().create(namespace.absolute("events"), event.toString());
    }
}
