package dev.akkad.it.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.within;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.member.membership.version.Build;
import dev.akkad.server.tracing.SpanCollector;
import dev.akkad.store.bolt.RealFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image, made by the Dockerfile's script in a root that has no Java, and run as its users and kubeadm run it. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Packages
final class ImageIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String AKKAD = "10001:10001";
    private static final String PKI = "/etc/kubernetes/pki/etcd";

    @TempDir
    static Path outside;

    private static DebianRoot image;
    private static List<String> variables;

    private final List<Process> started = new ArrayList<>();

    /** A control-plane node. They share an address here, so each has ports of its own. */
    private record Node(String name, int client, int peer, int metrics) {
        static Node named(String name) {
            List<Integer> ports = Ports.free(3);
            return new Node(name, ports.get(0), ports.get(1), ports.get(2));
        }

        String clientUrl() {
            return "https://127.0.0.1:" + client;
        }

        String peerUrl() {
            return "https://127.0.0.1:" + peer;
        }
    }

    @BeforeAll
    static void build() throws IOException {
        image = new DebianRoot(outside.resolve("image"));
        Files.copy(Path.of("deploy/docker/install"), image.resolve("/tmp/install"));
        Files.copy(Dist.archive(Dist.NAME_WITH_RUNTIME), image.resolve("/tmp/akkad.tar.gz"));
        image.run(DebianRoot.ROOT, List.of("sh", "/tmp/install", "/tmp/akkad.tar.gz"))
                .ok();
        variables = Files.readAllLines(Path.of("deploy/docker/Dockerfile")).stream()
                .filter(line -> line.startsWith("ENV "))
                .flatMap(line -> Stream.of(line.split(" ", -1)).skip(1))
                .toList();
    }

    @AfterAll
    static void remove() {
        image.close();
    }

    @AfterEach
    void endMembers() {
        started.forEach(Shell::destroy);
    }

    @Test
    void itsOwnUserServesFromTheArchiveAndNoByteIsLost() throws Exception {
        Node node = Node.named("default");
        String url = "http://127.0.0.1:" + node.client();
        Process member = start(
                node,
                AKKAD,
                List.of(
                        "akkad",
                        "--data-dir=/var/lib/akkad/default.etcd",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:" + node.peer()));
        awaitLog(node, member, "ready to serve client requests");

        assertThat(run(AKKAD, "curl", "-fsS", url + "/livez").ok()).isEqualTo("ok");
        run(AKKAD, "bash", "-c", "etcdctl --endpoints=$0 put $'gr\\xc3\\xbc\\xff' v", url)
                .ok();
        assertThat(run(AKKAD, "etcdctl", "--endpoints=" + url, "get", "gr", "--prefix", "--keys-only", "--hex")
                        .ok())
                .isEqualTo("\\x67\\x72\\xc3\\xbc\\xff");
        run(AKKAD, "etcdctl", "--endpoints=" + url, "snapshot", "save", "/tmp/saved.db")
                .ok();
        assertThat(run(AKKAD, "etcdutl", "snapshot", "status", "/tmp/saved.db", "-w", "json")
                        .ok())
                .contains("\"revision\":2,");
        assertThat(Path.of("/proc/" + member.pid() + "/maps")).content().contains("/var/cache/akkad/archive/");
        assertThat(run(AKKAD, "etcd", "--version").ok()).contains("akkad-" + Build.VERSION);
    }

    @Test
    void theRuntimeHasWhatTracingNeeds() throws IOException {
        Node node = Node.named("traced");
        String url = "http://127.0.0.1:" + node.client();
        List<String> command = new ArrayList<>(List.of(
                "akkad",
                "--data-dir=/var/lib/akkad/traced.etcd",
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=http://127.0.0.1:" + node.peer()));
        try (SpanCollector collector = new SpanCollector()) {
            command.addAll(List.of(collector.flags(1_000_000)));
            awaitLog(node, start(node, AKKAD, command), "ready to serve client requests");

            run(AKKAD, "etcdctl", "--endpoints=" + url, "put", "k", "v").ok();

            Eventually.holds("a span arrives", LIMIT, () -> !collector.spans().isEmpty());
        }
    }

    @Test
    void theRuntimeIsTheJavaOfTheBuild() {
        assertThat(image.resolve("/usr/share/akkad/runtime/release"))
                .content()
                .contains("JAVA_VERSION=\"" + System.getProperty("java.version") + '"');
    }

    /** Prometheus' JMX exporter serves its metrics with the JDK's HTTP server, and a failing agent stops the JVM. */
    @Test
    void theRuntimeHasWhatAgentsNeed() {
        assertThat(image.resolve("/usr/share/akkad/runtime/release"))
                .content()
                .contains(" java.instrument", " jdk.management.agent", " jdk.httpserver");
    }

    @Test
    void aDirectoryOfAnotherUserIsRefusedWithTheReasonAndTheRemedy() {
        Node node = Node.named("default");
        String url = "http://127.0.0.1:" + node.client();

        Shell.Result refused = run(
                AKKAD,
                "akkad",
                "--data-dir=/root/data",
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--listen-peer-urls=http://127.0.0.1:" + node.peer());

        assertThat(refused.exit()).isOne();
        assertThat(refused.stderr()).hasLineCount(1).contains("/root", ": permission denied", "chown -R 10001 ");
    }

    @Test
    void rootIsToldWhenTheServiceCannotReadWhatItRestored() throws IOException {
        String file =
                "/root/" + RealFiles.ETCD_3_5_30.copyTo(image.resolve("/root")).getFileName();

        Shell.Result ofRoot = run(DebianRoot.ROOT, "etcdutl", "snapshot", "restore", file, "--data-dir=/root/restored");
        Shell.Result ofService =
                run(DebianRoot.ROOT, "etcdutl", "snapshot", "restore", file, "--data-dir=/var/lib/akkad/restored");

        assertThat(List.of(ofRoot.exit(), ofService.exit())).containsOnly(0);
        assertThat(ofRoot.stderr()).contains("chown -R akkad: /root/restored");
        assertThat(ofService.stderr()).contains("restored " + file).doesNotContain("chown");
    }

    @ParameterizedTest
    @CsvSource({"1024, 512", "400, 144", "200, 64"})
    void theHeapFitsTheContainer(long limitMebibytes, long heapMebibytes) throws IOException {
        assertThat(heapMebibytes(Long.toString(limitMebibytes << 20), "")).isEqualTo(heapMebibytes);
    }

    @Test
    void withoutALimitTheHeapHasABoundThatTheUserMayReplace() throws IOException {
        long quarter = Long.parseLong(
                        Files.readAllLines(Path.of("/proc/meminfo")).get(0).replaceAll("\\D", ""))
                >> 12;

        assertThat(heapMebibytes("max", "-Xms32m")).isCloseTo(Math.min(quarter, 2048), within(2L));
        assertThat(heapMebibytes("1073741824", "-Xms1g")).isEqualTo(1024);
        assertThat(heapMebibytes("max", "-Xmx3g")).isEqualTo(3072);
    }

    private static long heapMebibytes(String limit, String options) throws IOException {
        Path file = Files.createDirectories(image.resolve("/sys/fs/cgroup")).resolve("memory.max");
        Files.writeString(file, limit + "\n");
        try {
            String flags = run(AKKAD, "AKKAD_JAVA_OPTS=-XX:+PrintFlagsFinal " + options, "akkad", "--unknown")
                    .stdout();
            Matcher size = Pattern.compile(" MaxHeapSize += (\\d+)").matcher(flags);
            assertThat(size.find()).as(flags).isTrue();
            return Long.parseLong(size.group(1)) >> 20;
        } finally {
            Files.delete(file);
        }
    }

    @Test
    void kubeadmInitsJoinsAndResets() throws Exception {
        List<Node> nodes = Stream.of("n1", "n2", "n3").map(Node::named).toList();
        Node first = nodes.get(0);
        issueCertificates();
        awaitLog(first, startPod(first, nodes.subList(0, 1)), "ready to serve client requests");
        awaitProbes(first);
        etcdctl(first, "put", "/registry/namespaces/default", "v").ok();
        lengthenTheLog(first);

        join(nodes.get(1), nodes.subList(0, 2));
        join(nodes.get(2), nodes);
        assertThat(etcdctl(first, "member", "list").lines()).hasSize(3).allMatch(line -> line.endsWith(", false"));

        assertThat(onceHealthy(nodes.get(2), "member", "remove", id(first, first)))
                .contains("removed from");
        assertThat(Shell.ends(started.get(0), LIMIT)).isTrue();
        awaitProbes(nodes.get(2));
        assertThat(etcdctl(nodes.get(2), "get", "/registry/", "--prefix", "--print-value-only")
                        .ok())
                .isEqualTo("v");
        assertThat(etcdctl(nodes.get(2), "member", "list").lines()).hasSize(2);
    }

    private void join(Node node, List<Node> all) throws IOException {
        Node first = all.get(0);
        onceHealthy(first, "member", "add", node.name(), "--learner", "--peer-urls=" + node.peerUrl());
        String id = id(first, node);
        assertThat(etcdctl(first, "member", "promote", id).stderr()).contains("in sync with leader");

        awaitLog(node, startPod(node, all), "ready to serve client requests");
        etcdctl(first, "put", "joined", node.name()).ok();
        Eventually.holds(
                node.name() + " has caught up",
                LIMIT,
                () -> etcdctl(node, "get", "joined", "--consistency=s", "--print-value-only")
                        .ok()
                        .equals(node.name()));
        assertThat(etcdctl(first, "member", "promote", id).ok()).contains("promoted in cluster");
        awaitProbes(node);
    }

    /** A learner is in sync at 90 % of the log. In a shorter log, one entry in flight would be more than the rest. */
    private static void lengthenTheLog(Node node) {
        Path pki = image.resolve(PKI);
        new Curl(node.clientUrl())
                .run(
                        "/v3/kv/put?[1-100]",
                        "--fail",
                        "--fail-early",
                        "--cacert",
                        pki.resolve("ca.crt").toString(),
                        "--cert",
                        pki.resolve("healthcheck-client.crt").toString(),
                        "--key",
                        pki.resolve("healthcheck-client.key").toString(),
                        "--data",
                        "{\"key\":\"aw==\"}");
    }

    /** Members refuse a change until they have been connected for five seconds; any other refusal fails the test. */
    private static String onceHealthy(Node node, String... change) {
        return Eventually.find(String.join(" ", change), LIMIT, () -> {
            Shell.Result result = etcdctl(node, change);
            boolean isEarly = result.exit() != 0 && result.stderr().contains("etcdserver: unhealthy cluster");
            return isEarly ? Optional.empty() : Optional.of(result.ok());
        });
    }

    /** The command of the static pod that kubeadm 1.34 writes. */
    private Process startPod(Node node, List<Node> all) throws IOException {
        String data = "/var/lib/etcd-" + node.name();
        run(DebianRoot.ROOT, "mkdir", "-m", "700", data).ok();
        List<String> command = new ArrayList<>(List.of(
                "etcd",
                "--advertise-client-urls=" + node.clientUrl(),
                "--cert-file=" + PKI + "/server.crt",
                "--client-cert-auth=true",
                "--data-dir=" + data,
                "--feature-gates=InitialCorruptCheck=true",
                "--initial-advertise-peer-urls=" + node.peerUrl(),
                "--initial-cluster="
                        + all.stream()
                                .map(one -> one.name() + "=" + one.peerUrl())
                                .collect(Collectors.joining(",")),
                "--key-file=" + PKI + "/server.key",
                "--listen-client-urls=" + node.clientUrl() + ",https://127.0.0.2:" + node.client(),
                "--listen-metrics-urls=http://127.0.0.1:" + node.metrics(),
                "--listen-peer-urls=" + node.peerUrl(),
                "--name=" + node.name(),
                "--peer-cert-file=" + PKI + "/peer.crt",
                "--peer-client-cert-auth=true",
                "--peer-key-file=" + PKI + "/peer.key",
                "--peer-trusted-ca-file=" + PKI + "/ca.crt",
                "--snapshot-count=10000",
                "--trusted-ca-file=" + PKI + "/ca.crt",
                "--watch-progress-notify-interval=5s"));
        if (all.size() > 1) {
            command.add("--initial-cluster-state=existing");
        }
        return start(node, DebianRoot.ROOT, command);
    }

    /** As kubeadm's: RSA keys in PKCS #1 that only root may read, each for a server and a client. */
    private static void issueCertificates() throws IOException {
        Path directory = Files.createDirectories(image.resolve(PKI));
        Pki authority = new Pki(outside, "etcd-ca");
        Files.copy(authority.certificate(), directory.resolve("ca.crt"));
        for (String name : List.of("server", "peer", "healthcheck-client")) {
            Pki.Pair pair = authority.issueRsa(name);
            Files.copy(pair.certificate(), directory.resolve(name + ".crt"));
            Files.setPosixFilePermissions(
                    Files.copy(pair.key(), directory.resolve(name + ".key")),
                    PosixFilePermissions.fromString("rw-------"));
        }
    }

    /** The probes of today's static pod, and of that before kubeadm 1.31. */
    private static void awaitProbes(Node node) {
        Curl probe = new Curl("http://127.0.0.1:" + node.metrics());
        for (String path : List.of(
                "/readyz", "/livez", "/health?serializable=false", "/health?exclude=NOSPACE&serializable=true")) {
            Eventually.holds(
                    node.name() + " passes " + path,
                    LIMIT,
                    () -> probe.run(path).status() == 200);
        }
    }

    private static String id(Node asked, Node of) {
        return etcdctl(asked, "member", "list").lines().stream()
                .filter(line -> line.contains(of.peerUrl()))
                .map(line -> line.substring(0, line.indexOf(',')))
                .findAny()
                .orElseThrow();
    }

    /** The real one, which has the client that kubeadm has. */
    private static Shell.Result etcdctl(Node node, String... arguments) {
        Path pki = image.resolve(PKI);
        Stream<String> tls = Stream.of(
                "--cacert=" + pki.resolve("ca.crt"),
                "--cert=" + pki.resolve("healthcheck-client.crt"),
                "--key=" + pki.resolve("healthcheck-client.key"));
        return new Etcdctl(node.clientUrl())
                .run(LIMIT, Stream.concat(tls, Stream.of(arguments)).toArray(String[]::new));
    }

    private static Shell.Result run(String user, String... command) {
        return image.run(
                user, Stream.concat(variables.stream(), Stream.of(command)).toList());
    }

    private Process start(Node node, String user, List<String> command) throws IOException {
        Process process = new ProcessBuilder(image.command(
                        user,
                        Stream.concat(variables.stream(), command.stream()).toList()))
                .redirectErrorStream(true)
                .redirectOutput(outside.resolve(node.name() + ".log").toFile())
                .start();
        Leftovers.watch(process);
        started.add(process);
        return process;
    }

    private static void awaitLog(Node node, Process member, String line) {
        Eventually.holds(node.name() + " logs " + line, LIMIT, () -> {
            String log = contentOf(outside.resolve(node.name() + ".log").toFile(), UTF_8);
            assertThat(member.isAlive()).as(log).isTrue();
            return log.contains(line);
        });
    }
}
