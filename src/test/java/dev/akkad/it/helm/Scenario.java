package dev.akkad.it.helm;

import dev.akkad.Eventually;
import dev.akkad.backup.storage.MinIo;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the scenarios share. Each is a process that is the first of its namespaces, so nothing outlives it. */
abstract class Scenario {
    static final String STORAGE_URL = "https://" + Network.STORAGE_HOST + ":9000";

    /** The values that switch on an encrypted backup to {@link #startStorage}. */
    static final String BACKUP = "backup.enabled=true,backup.target=s3://" + MinIo.BUCKET + "/prod,"
            + "backup.existingSecret=storage,backup.s3.caSecret=storage-ca,backup.identitySecret=backup-key,"
            + "backup.s3.endpoint=" + STORAGE_URL;

    private static final long BEGAN = System.nanoTime();

    final Path directory;
    final Kube kube;
    final Kubelet kubelet;

    /** The arguments are the directory of the image and an empty one. Any thread's failure ends the process. */
    Scenario(String... arguments) throws IOException, InterruptedException {
        this.directory = Path.of(arguments[1]);
        Thread.setDefaultUncaughtExceptionHandler(Scenario::fail);
        Network network = Network.create(directory);
        this.kube = new Kube(directory);
        Network.forward(443, kube.port());
        this.kubelet = new Kubelet(
                kube,
                Image.in(Path.of(arguments[0])),
                network,
                directory.resolve("volumes"),
                Files.createDirectory(directory.resolve("logs")));
        Kubelet.inBackground("kubelet", kubelet::run);
    }

    private static void fail(Thread thread, Throwable failure) {
        System.out.println("failed in " + thread.getName());
        failure.printStackTrace(System.out);
        Runtime.getRuntime().halt(1);
    }

    static void step(String text) {
        System.out.printf("%4d s: %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - BEGAN), text);
    }

    static void pass() {
        step("passed");
        Runtime.getRuntime().halt(0);
    }

    /** Starts MinIO, and makes the secrets that {@link #BACKUP} names, except the key's. */
    void startStorage() throws IOException {
        MinIo storage = new MinIo(Files.createDirectory(directory.resolve("minio")));
        Network.forward(9000, storage.port());
        Map<String, String> variables = storage.environment(MinIo.ADMIN);
        kube.createSecret("storage-ca", Map.of("ca.crt", Files.readString(Path.of(variables.remove("AWS_CA_BUNDLE")))));
        variables.put("AWS_REGION", "test");
        kube.createSecret("storage", variables);
    }

    /** Returns the notes. */
    String install(String values) {
        return kube.helm("install", "akkad", Kube.CHART, "--set", "image.repository=" + Image.REPOSITORY + "," + values)
                .ok();
    }

    void upgrade(String values) {
        kube.helm("upgrade", "akkad", Kube.CHART, "--reuse-values", "--wait", "--timeout=8m", "--set", values)
                .ok();
    }

    Map<String, String> state() {
        return Kube.data(kube.get(Kube.CORE + "configmaps/akkad-state"));
    }

    /** Waits until the status matches. */
    void awaitStatus(String pattern) {
        Set<String> seen = new TreeSet<>();
        Eventually.holds("the status is " + pattern, Kube.LIMIT, () -> {
            Eventually.pass(Duration.ofMillis(300));
            String status = state().getOrDefault("status", "");
            if (seen.add(status)) {
                step("  " + status);
            }
            return status.matches(pattern);
        });
    }

    /** All are ready, and nobody joins or leaves. */
    void awaitVoters(int count) {
        awaitStatus(count + " of " + count + " voters are ready, [^;]*");
    }

    /** The ids by pod. */
    Map<String, String> members() {
        return state().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("member."))
                .collect(Collectors.toMap(entry -> entry.getKey().substring("member.".length()), Map.Entry::getValue));
    }

    String uid(String pod) {
        return kube.find(Kube.CORE + "pods/" + pod)
                .map(found -> found.at("/metadata/uid").asText())
                .orElse("");
    }

    /** As when their nodes and disks are gone: no hook runs. */
    void loseVolumes(String... pods) {
        Stream.of(pods).forEach(pod -> kube.delete(Kube.CORE + "persistentvolumeclaims/data-" + pod));
        Stream.of(pods).forEach(pod -> kube.erase(Kube.CORE + "pods/" + pod, uid(pod)));
    }

    void scale(int replicas) {
        kube.change(
                Kube.APPS + "statefulsets/akkad/scale",
                scale -> scale.putObject("spec").put("replicas", replicas));
    }

    /** Runs a shell command in a pod. */
    Shell.Result exec(String pod, String command) {
        // A busy machine takes long to start a JVM and shake hands.
        return kubelet.exec(
                pod, List.of("ETCDCTL_DIAL_TIMEOUT=1m", "ETCDCTL_COMMAND_TIMEOUT=1m", "bash", "-ec", command));
    }

    /** The ready pod of a Deployment. */
    String podOf(String deployment) {
        String path = Kube.CORE + "pods?labelSelector=app.kubernetes.io/name=" + deployment;
        return Eventually.find(
                deployment + " is ready",
                Kube.LIMIT,
                () -> kube.list(path).stream()
                        .filter(pod ->
                                pod.at("/status/containerStatuses/0/ready").asBoolean())
                        .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                        .map(pod -> pod.at("/metadata/name").asText())
                        .findFirst());
    }

    /** Waits until the backup can restore this revision. */
    void awaitBackupOf(long revision) {
        String list = "akkadutl backup list $BACKUP_TARGET --s3-cacert=/etc/akkad/storage/ca.crt --s3-endpoint="
                + STORAGE_URL;
        Eventually.holds("the backup has revision " + revision, Kube.LIMIT, () -> {
            Eventually.pass(Duration.ofSeconds(1));
            return Pattern.compile("revisions \\d+ to (\\d+)")
                    .matcher(exec(podOf("akkad-backup"), list).stdout())
                    .results()
                    .anyMatch(span -> Long.parseLong(span.group(1)) >= revision);
        });
    }
}
