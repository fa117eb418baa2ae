package dev.akkad.ctl.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.system.FreshThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints what the audit log costs and what a limit is worth, through etcd's Go client. It asserts no time.
 *
 * <p>The manual's figures are from {@code -Dakkad.clients.seconds=5 -Dakkad.clients.rounds=7}. The top clients cannot
 * be switched off: {@code -Dakkad.clients.baseline=OTHER/bin/akkad} compares with a build without them.
 */
@Group.Bench
@AsProcesses
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class ClientCostIT {
    private static final int SECONDS = Integer.getInteger("akkad.clients.seconds", 1);
    private static final int ROUNDS = Integer.getInteger("akkad.clients.rounds", 1);
    private static final String PUTS = "--workload=put --clients=300 --connections=30";
    private static final String LISTS = "--workload=list --clients=50 --connections=5";

    private static final Path AKKAD = Program.CHECKOUT.resolve("bin/akkad");

    private static Path goLoad;

    @TempDir
    Path directory;

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        assumeFalse(Judges.isEtcd35(), "without Go, as bin/check --without-go");
        goLoad = GoProgram.find(Program.CHECKOUT, System.getenv(), System.out::println);
    }

    /** With the optimizing compiler, which the members of other tests lack. */
    private static ClusterMember start(Path program, String... flags) {
        TestCluster cluster = TestCluster.create(1, flags);
        cluster.member(0).program(program).environment("AKKAD_JAVA_OPTS", "-Xmx2g");
        return cluster.started().member(0);
    }

    /** One member, where the client port has its largest share. */
    @Test
    void fullThroughput() {
        Map<String, ClusterMember> members = new LinkedHashMap<>();
        members.put("akkad", start(AKKAD));
        members.put("audited", start(AKKAD, "--audit-log=" + directory.resolve("audit.jsonl")));
        members.put("etcd", TestCluster.single(Program.ETCD));
        String baseline = System.getProperty("akkad.clients.baseline");
        if (baseline != null) {
            members.put("baseline", start(Path.of(baseline)));
        }
        members.values().forEach(member -> puts(member, ROUNDS * SECONDS)); // warms up
        for (int round = 0; round < ROUNDS; round++) {
            members.forEach((name, member) -> note("puts/s, " + name, puts(member, SECONDS)));
        }
        assertThat(members.get("audited").metric("akkad_audit_dropped_lines_total"))
                .isZero();
    }

    private static double puts(ClusterMember member, int seconds) {
        return succeeded(load(PUTS + " --compact-every=2s --endpoints=" + member.endpoint(), seconds))
                .get("per_second")
                .asDouble();
    }

    @Test
    void besideAFlood() throws IOException {
        Pki authority = new Pki(directory, "authority");
        Pki.Pair server = authority.issue("server");
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        Path limits = Files.writeString(
                directory.resolve("limits.yaml"), "- {client: limited, calls-per-second: 200, bytes-per-second: 5MiB}");
        start(
                AKKAD,
                "--client-limits=" + limits,
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url,
                "--cert-file=" + server.certificate(),
                "--key-file=" + server.key(),
                "--client-cert-auth",
                "--trusted-ca-file=" + authority.certificate());
        Map<String, String> as = new HashMap<>();
        for (String client : List.of("steady", "limited", "unlimited")) {
            Pki.Pair pair = authority.issue(client);
            as.put(
                    client,
                    "--cacert=%s --cert=%s --key=%s "
                            .formatted(authority.certificate(), pair.certificate(), pair.key()));
        }
        String target = " --keys=3000 --endpoints=" + url;
        succeeded(load(as.get("steady") + "--fill --workload=mixed --clients=100" + target, ROUNDS * SECONDS));
        String steady = as.get("steady") + "--workload=mixed --clients=50 --rate=500 --warmup=2s" + target;
        String lease = LocalAkkadctl.run(url, false, as.get("limited") + "lease grant 10")
                .ok()
                .split(" ", -1)[1];

        try (Etcdctl.Running renewal =
                new Etcdctl(url).start((as.get("limited") + "lease keep-alive " + lease).split(" ", -1))) {
            for (int round = 0; round < ROUNDS; round++) {
                note("p99 ms, alone", p99(steady));
                for (String client : List.of("unlimited", "limited")) {
                    note("p99 ms, beside " + client + " lists", p99Beside(as.get(client) + LISTS + target, steady));
                }
                note("p99 ms, beside limited puts", p99Beside(as.get("limited") + PUTS + target, steady));
            }
            assertThat(renewal.isAlive())
                    .as("the limited client has kept its lease")
                    .isTrue();
        }
    }

    private static double p99Beside(String flood, String steady) {
        CompletableFuture<JsonNode> flooding =
                CompletableFuture.supplyAsync(() -> load(flood, SECONDS + 2), new FreshThread("flood"));
        double p99 = p99(steady);
        assertThat(flooding.join().get("count").asLong()).isPositive();
        return p99;
    }

    private static double p99(String steady) {
        return succeeded(load(steady, SECONDS)).get("p99_ms").asDouble();
    }

    private static JsonNode succeeded(JsonNode result) {
        assertThat(result.get("errors").asLong()).as(result.toString()).isZero();
        return result;
    }

    private static JsonNode load(String flags, int seconds) {
        List<String> command = new ArrayList<>(List.of(goLoad.toString(), "--duration=" + seconds + "s"));
        command.addAll(List.of(flags.split(" ", -1)));
        Shell.Result result = Shell.run(Duration.ofSeconds(seconds + 120L), Map.of(), command);
        try {
            return new ObjectMapper()
                    .readTree(result.stdout()
                            .lines()
                            .filter(line -> line.contains("per_second"))
                            .findAny()
                            .orElseThrow(() -> new AssertionError(result.stderr())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void note(String name, double figure) {
        figures.computeIfAbsent(name, absent -> new ArrayList<>()).add(Math.rint(figure * 10) / 10);
    }

    @AfterEach
    void printMedians() {
        figures.forEach((name, rounds) -> System.out.println(
                name + ": " + rounds.stream().sorted().toList().get(rounds.size() / 2) + " of " + rounds));
    }
}
