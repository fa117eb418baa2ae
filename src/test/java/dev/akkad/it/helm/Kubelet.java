package dev.akkad.it.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.akkad.Eventually;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands in for what a control plane lacks: the kubelets, a provisioner of volumes, and the DNS. It enforces neither
 * network policies, resource limits nor seccomp profiles.
 */
final class Kubelet {
    static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/" + Kube.NAMESPACE + "/endpointslices";

    private static final Duration TICK = Duration.ofMillis(400);

    private final Kube kube;
    private final Image image;
    private final Network network;
    private final Path directory;
    private final Path logs;
    private final Set<String> provisioned = new TreeSet<>();

    /** By uid. */
    private final Map<String, PodRun> runs = new ConcurrentHashMap<>();

    Kubelet(Kube kube, Image image, Network network, Path directory, Path logs) {
        this.kube = kube;
        this.image = image;
        this.network = network;
        this.directory = directory;
        this.logs = logs;
    }

    interface Work {
        void run() throws IOException;
    }

    static void inBackground(String name, Work work) {
        new Thread(
                        () -> {
                            try {
                                work.run();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        name)
                .start();
    }

    void run() throws IOException {
        while (true) {
            kube.list(Kube.CORE + "persistentvolumeclaims").forEach(this::provision);
            Set<String> gone = new TreeSet<>(runs.keySet());
            for (JsonNode pod : kube.list(Kube.CORE + "pods")) {
                String uid = pod.at("/metadata/uid").asText();
                if (pod.path("spec").has("nodeName")) {
                    gone.remove(uid);
                    PodRun run = runs.computeIfAbsent(uid, absent -> start(pod));
                    if (pod.path("metadata").has("deletionTimestamp")) {
                        run.endWithin(
                                pod.at("/metadata/deletionGracePeriodSeconds").asLong());
                    }
                }
            }
            gone.forEach(uid -> runs.remove(uid).endWithin(0));
            network.publish(kube.list(SLICES));
            Eventually.pass(TICK);
        }
    }

    private PodRun start(JsonNode pod) {
        Network.Sandbox sandbox = network.add();
        Volumes volumes = new Volumes(kube, pod, directory.resolve(sandbox.name()));
        PodRun run = new PodRun(new Container.Home(kube, image, pod, volumes, sandbox, network.hosts()), logs);
        inBackground(pod.at("/metadata/name").asText(), run::run);
        return run;
    }

    /** Each claim gets a new directory. */
    private void provision(JsonNode claim) {
        String uid = claim.at("/metadata/uid").asText();
        if (provisioned.add(uid)) {
            kube.create("/api/v1/persistentvolumes", """
                    {"metadata": {"name": "pv-%s"},
                     "spec": {"accessModes": %s, "capacity": %s, "hostPath": {"path": "%s"},
                     "claimRef": {"namespace": "%s", "name": %s, "uid": "%1$s"}}}""".formatted(
                            uid,
                            claim.at("/spec/accessModes"),
                            claim.at("/spec/resources/requests"),
                            directory.resolve("pv-" + uid),
                            Kube.NAMESPACE,
                            claim.at("/metadata/name")));
        }
    }

    /** In the container that the pod runs now. */
    Shell.Result exec(String pod, List<String> words) {
        String uid = kube.get(Kube.CORE + "pods/" + pod).at("/metadata/uid").asText();
        return Shell.run(Kube.LIMIT, Map.of(), runs.get(uid).container().exec(words));
    }
}
