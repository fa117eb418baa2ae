package dev.akkad.bench.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.akkad.bench.BenchException;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The processes of an API server, a controller manager and a scheduler. Only the API server listens. */
public final class ControlPlane implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int NODES = 10;
    private static final long READY_SECONDS_MAX = 300;
    private static final long POLL_MILLIS = 50;
    private static final String NODE = """
            {"metadata":{"name":"node-%d"},
             "status":{"capacity":{"cpu":"64","memory":"256Gi","ephemeral-storage":"1Ti","pods":"250"},
             "conditions":[{"type":"Ready","status":"True"}]}}""";
    private static final String POD = """
            {"metadata":{"name":"probe"},"spec":{"containers":[{"name":"app","image":"app"}]}}""";

    private final Programs programs;
    private final Pki pki;
    private final Path directory;
    private final int port;
    private final ApiClient api;
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private int starts;

    /** @param directory takes the logs */
    public ControlPlane(Programs programs, Pki pki, Path directory, int port) throws BenchException {
        this.programs = programs;
        this.pki = pki;
        this.directory = directory;
        this.port = port;
        this.api = pki.apiClient("https://" + HOST + ":" + port);
    }

    /** Returns when the API server calls itself ready. */
    public void startApiServer(List<String> storeUrls, String... flags) throws IOException, InterruptedException {
        launch(
                Programs.API_SERVER,
                Stream.concat(pki.apiServerFlags().stream(), Stream.of(flags)).toList(),
                "--etcd-servers=" + String.join(",", storeUrls),
                "--bind-address=" + HOST,
                "--advertise-address=" + HOST,
                "--secure-port=" + port,
                // A service's endpoint may not be on loopback.
                "--endpoint-reconciler-type=none",
                "--authorization-mode=Node,RBAC",
                "--service-account-issuer=" + api.server(),
                "--service-cluster-ip-range=10.96.0.0/12",
                // Nodes without kubelets must stay ready.
                "--disable-admission-plugins=TaintNodesByCondition");
        await("/readyz", "ok");
    }

    /** Returns when the controller manager has given a new namespace its account, and a pod in it is scheduled. */
    public void startControllers() throws IOException, InterruptedException {
        List<String> common = List.of(
                "--kubeconfig=" + pki.kubeconfig(api.server()),
                "--secure-port=0",
                // A restart would wait 15 s for the old lease, and the usual rate limits would hide the store too.
                "--leader-elect=false",
                "--kube-api-qps=5000",
                "--kube-api-burst=5000");
        launch(
                Programs.CONTROLLER_MANAGER,
                common,
                "--controllers=*,-node-lifecycle-controller",
                "--root-ca-file=" + pki.authority(),
                "--flex-volume-plugin-dir=" + directory.resolve("volume-plugins"));
        launch(Programs.SCHEDULER, common);
        if (++starts == 1) {
            for (int i = 0; i < NODES; i++) {
                api.create("/api/v1/nodes", NODE.formatted(i));
            }
        }
        api.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"start-" + starts + "\"}}");
        String namespace = "/api/v1/namespaces/start-" + starts;
        await(namespace + "/serviceaccounts/default", "ServiceAccount");
        api.create(namespace + "/pods", POD);
        await(namespace + "/pods/probe", "\"nodeName\"");
    }

    public ApiClient api() {
        return api;
    }

    private void launch(String program, List<String> flags, String... more) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(flags);
        arguments.addAll(List.of(more));
        processes.put(program, programs.start(program, arguments, log(program)));
    }

    private void await(String path, String expected) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        String reason = path + " lacks " + expected;
        while (System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(READY_SECONDS_MAX)) {
            try {
                if (api.get(path).contains(expected)) {
                    return;
                }
            } catch (IOException e) {
                reason = String.valueOf(e.getMessage());
            }
            checkRunning();
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        throw new BenchException("the control plane is not ready: " + reason);
    }

    /** Fails with the last log line of a program that has ended. */
    public void checkRunning() throws IOException {
        for (Map.Entry<String, Process> program : processes.entrySet()) {
            if (!program.getValue().isAlive()) {
                try (Stream<String> lines = Files.lines(log(program.getKey()), ISO_8859_1)) {
                    throw new BenchException(program.getKey() + " has ended: "
                            + lines.reduce((first, second) -> second).orElse("its log is empty"));
                }
            }
        }
    }

    private Path log(String program) {
        return directory.resolve(program + ".log");
    }

    /** Ends the programs with SIGKILL. They may be started again on the same store. */
    public void kill() {
        kill(List.copyOf(processes.keySet()));
    }

    /** The same, but the API server keeps running. */
    public void killControllers() {
        kill(List.of(Programs.CONTROLLER_MANAGER, Programs.SCHEDULER));
    }

    private void kill(List<String> names) {
        List<Process> killed = names.stream().map(processes::remove).toList();
        killed.forEach(Process::destroyForcibly);
        killed.forEach(process -> process.onExit().join());
    }

    @Override
    public void close() {
        kill();
    }
}
