package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.akkad.Eventually;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Runs helm and kubectl on the release {@code akkad} of one namespace, in a directory that looks like a checkout. */
record Operator(Nodes nodes, Path home) {
    static final String IMAGE = "image.repository=" + Images.REPOSITORY + ",image.tag=current";
    static final String WAIT = " --wait --timeout " + Nodes.LIMIT.toSeconds() + "s";

    private static final Duration POLL = Duration.ofSeconds(1);

    Shell.Result run(String script) {
        return nodes.run(home, home.resolve("kubeconfig"), script);
    }

    String sh(String script) {
        return run(script).ok();
    }

    /** Returns the error. */
    String refused(String script) {
        Shell.Result result = run(script);
        assertThat(result.exit()).as("%s", result).isNotZero();
        return result.stderr();
    }

    void await(String script) {
        await(script, () -> run(script).exit() == 0);
    }

    void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, Nodes.LIMIT, () -> {
            Eventually.pass(POLL);
            return condition.getAsBoolean();
        });
    }

    static void step(String text) {
        System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + text);
    }

    static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    void install(String values) {
        step("install " + values);
        sh("helm install akkad deploy/helm/akkad --set " + quoted(IMAGE + "," + values));
    }

    /** Installs the chart and the image of 0.3.0. */
    void installTheRelease(String values) throws IOException {
        step("install 0.3.0 with " + values);
        sh("helm install akkad " + Charts.unpackRelease(home.resolve("released")) + " --set "
                + quoted(IMAGE + ",image.tag=released," + values));
    }

    static String upgradeTo(String values) {
        step("upgrade " + values);
        return "helm upgrade akkad deploy/helm/akkad --reuse-values --set " + quoted(values);
    }

    void upgrade(String values) {
        sh(upgradeTo(values) + WAIT);
    }

    /** A busy machine takes long to start a JVM and shake hands. */
    static String in(String pod, String script) {
        return "kubectl exec " + pod + " -- env ETCDCTL_DIAL_TIMEOUT=1m ETCDCTL_COMMAND_TIMEOUT=1m bash -ec "
                + quoted(script);
    }

    String exec(String pod, String script) {
        return sh(in(pod, script));
    }

    static String control(String words) {
        step(words);
        return "kubectl exec deployment/akkad-controller -- akkadctl kubernetes " + words;
    }

    String value(String pod, String key) {
        return exec(pod, "akkadctl get --print-value-only " + key);
    }

    /** Returns the revision. */
    long put(String keyAndValue) {
        return Long.parseLong(
                exec("akkad-0", "akkadctl put -w json " + keyAndValue).replaceAll(".*\"revision\":(\\d+).*", "$1"));
    }

    /** Empty if the object does not exist. */
    String get(String object, String path) {
        return sh("kubectl get " + object + " --ignore-not-found -o jsonpath=" + quoted("{" + path + "}"));
    }

    String state(String key) {
        return get("configmap akkad-state", ".data." + key.replace(".", "\\."));
    }

    /** Of the first pods. */
    List<String> uids(int pods) {
        return IntStream.range(0, pods)
                .mapToObj(i -> get("pod akkad-" + i, ".metadata.uid"))
                .toList();
    }

    List<String> members(int pods) {
        return IntStream.range(0, pods)
                .mapToObj(i -> state("member.akkad-" + i))
                .toList();
    }

    void awaitStatus(String pattern) {
        Set<String> seen = new TreeSet<>();
        await("the status is " + pattern, () -> {
            String status = state("status");
            if (seen.add(status)) {
                step("  " + status);
            }
            return status.matches(pattern);
        });
    }

    /** All are ready, and nobody joins, leaves or is outdated. Only one controller is left. */
    void awaitVoters(int count) {
        awaitStatus(count + " of " + count + " voters are ready, [^;]*");
        await("test $(kubectl get pods -l app.kubernetes.io/name=akkad-controller -o name | wc -l) = 1");
    }

    /** {@code kubectl rollout status} does not follow a StatefulSet under {@code OnDelete}. */
    void awaitReadyPods(String statefulSet, int count) {
        await("kubectl wait statefulset " + statefulSet + " --for=jsonpath='{.status.readyReplicas}'=" + count);
    }

    /** As when their disks are gone: no hook has time to run. */
    void loseVolumes(String... pods) {
        step("lose the volumes of " + List.of(pods));
        sh("kubectl delete pvc --wait=false data-" + String.join(" data-", pods));
        sh("kubectl delete pod --now --ignore-not-found " + String.join(" ", pods));
    }

    /** Starts a pod that runs a script. It has the volume at {@code /volume}. */
    void startPod(String name, String image, String volume, String script) {
        sh("kubectl create -f - <<<" + quoted("""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s", "labels": {"app": "%1$s"}}, "spec": {
                  "restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "volumes": [{"name": "v", %s}],
                  "securityContext": {"runAsNonRoot": true, "runAsUser": 10001, "runAsGroup": 10001,
                    "seccompProfile": {"type": "RuntimeDefault"}},
                  "containers": [{"name": "main", "image": "registry.test/%s", "command": ["bash", "-ec", %s],
                    "workingDir": "/volume", "volumeMounts": [{"name": "v", "mountPath": "/volume"}],
                    "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
                """.formatted(name, volume, image, TextNode.valueOf(script))));
    }

    String diagnosis() {
        return run("""
                        set +e
                        kubectl get pods -o wide
                        grep -hsA 3 'lifecycle hook.*failed' ../logs/node* | tail -n 12
                        kubectl get configmap akkad-state akkad-volumes -o jsonpath='{.items[*].data}{"\\n"}'
                        kubectl get events --field-selector type=Warning --sort-by lastTimestamp | tail -n 12
                        for pod in $(kubectl get pods -o name); do
                          kubectl logs "$pod" --all-containers --ignore-errors --prefix --tail 8
                        done""").stdout();
    }
}
