package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Jetcd;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.follow.Tripwire;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A long read is whole or fails, for every client, whatever happens while its response is on the way. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Group.Clients
@SharesTheMachine
final class OvertakenReadsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int KEYS = 2000;
    private static final ByteString VALUE = ByteString.copyFromUtf8("v".repeat(20_000));
    private static final String WHOLE = Integer.toString(KEYS);
    private static final String FAILED = "failed";
    private static final String PYTHON = "src/test/python/long_read.py";
    private static final String NODE = "src/test/node/long_read.js";

    /** Each takes an endpoint, and returns the number of keys that it got, or {@link #FAILED}. */
    private static Map<String, UnaryOperator<String>> lists() {
        Map<String, UnaryOperator<String>> lists = new TreeMap<>();
        lists.put("Go", endpoint -> count(new Etcdctl(endpoint)));
        lists.put("Go's RangeStream", endpoint -> count(new Etcdctl(endpoint), "--stream"));
        lists.put("akkadctl", endpoint -> count(new Etcdctl(endpoint).akkadctl()));
        lists.put("jetcd", OvertakenReadsIT::listWithJetcd);
        lists.put("Python", endpoint -> run(Judges.python(), PYTHON, "list", endpoint));
        lists.put("the gateway", endpoint -> run(Judges.python(), PYTHON, "gateway", endpoint));
        lists.put("Node", endpoint -> run(Judges.node(), NODE, "list", endpoint));
        if (Judges.isEtcd35()) {
            lists.remove("Go's RangeStream");
        }
        return lists;
    }

    private static String count(Etcdctl tool, String... flags) {
        Shell.Result result = tool.run(
                LIMIT,
                Stream.concat(Stream.of("get", "--prefix", "/l/", "--command-timeout=2m"), Stream.of(flags))
                        .toArray(String[]::new));
        return result.exit() == 0 ? Long.toString(result.stdout().lines().count() / 2) : FAILED;
    }

    private static String run(Object... command) {
        Shell.Result result = Shell.run(
                LIMIT, Map.of(), Stream.of(command).map(Object::toString).toList());
        return result.exit() == 0 ? result.stdout().strip() : FAILED;
    }

    private static String withJetcd(String endpoint, Function<Client, CompletableFuture<?>> call) {
        try (Client client = Client.builder()
                .endpoints("http://" + endpoint)
                .maxInboundMessageSize(1 << 30)
                .build()) {
            return call.apply(client)
                    .handle((result, failure) -> failure == null ? result.toString() : FAILED)
                    .join();
        }
    }

    private static String listWithJetcd(String endpoint) {
        GetOption prefix = GetOption.builder().isPrefix(true).build();
        return withJetcd(
                endpoint,
                client -> client.getKVClient()
                        .get(Jetcd.bytes("/l/"), prefix)
                        .thenApply(list -> list.getKvs().size()));
    }

    private static TestCluster filled(String... flags) {
        TestCluster cluster = TestCluster.of(1, flags);
        try (Bulk bulk = new Bulk(cluster.member(0).endpoint())) {
            IntStream.range(0, KEYS).forEach(i -> bulk.put("/l/%04d".formatted(i), VALUE));
            bulk.await();
        }
        return cluster;
    }

    /** Overwrites the last key, and compacts the version that a running read needs. */
    private static void compact(TestCluster cluster) {
        try (Bulk bulk = new Bulk(cluster.member(0).endpoint())) {
            bulk.put("/l/%04d".formatted(KEYS - 1), VALUE);
            cluster.etcdctl()
                    .run("compaction", "--physical", Long.toString(bulk.await()))
                    .ok();
        }
    }

    /** The response waits for {@code meanwhile} soon after it has begun. */
    private static String during(TestCluster cluster, Runnable meanwhile, UnaryOperator<String> read) {
        AtomicInteger chunks = new AtomicInteger();
        AtomicBoolean hasRun = new AtomicBoolean();
        try (Tripwire relay = new Tripwire(() -> {
            if (chunks.incrementAndGet() == 20) {
                meanwhile.run();
                hasRun.set(true);
            }
            return false;
        })) {
            String result = read.apply(relay.before(cluster));
            assertThat(hasRun).isTrue();
            return result;
        }
    }

    @Test
    void aListThatHasBegunFinishes() {
        TestCluster cluster = filled();

        lists().forEach((client, list) -> assertThat(during(cluster, () -> compact(cluster), list))
                .as(client)
                .isEqualTo(WHOLE));

        assertThat(cluster.member(0).log()).doesNotContain("broke off");
    }

    @Test
    void aListThatIsGivenUpFails() {
        TestCluster cluster = filled("--compaction-hold-timeout=0s");

        // Node's client and akkadctl repeat the call by themselves.
        lists().forEach((client, list) -> assertThat(during(cluster, () -> compact(cluster), list))
                .as(client)
                .isIn(
                        client.equals("Node")
                                ? List.of(FAILED, WHOLE)
                                : List.of(client.equals("akkadctl") ? WHOLE : FAILED)));

        // A RangeStream ends between two messages, with a status.
        assertThat(cluster.member(0).log().lines().filter(line -> line.contains("broke off a list")))
                .hasSize((int) lists().keySet().stream()
                        .filter(client -> !client.contains("RangeStream"))
                        .count());
    }

    @Test
    void aSnapshotOutlastsACompactionAndFailsWithItsMember() {
        TestCluster cluster = filled("--compaction-hold-timeout=0s");
        Path file = cluster.directory().resolve("saved.db");
        Function<Etcdctl, String> save =
                tool -> tool.run(LIMIT, "snapshot", "save", file.toString()).exit() == 0
                        ? Long.toString(file.toFile().length())
                        : FAILED;
        List<UnaryOperator<String>> snapshots = List.of(
                endpoint -> save.apply(new Etcdctl(endpoint)),
                endpoint -> save.apply(new Etcdctl(endpoint).akkadctl()),
                endpoint -> run(Judges.python(), PYTHON, "snapshot", endpoint),
                endpoint -> run(Judges.node(), NODE, "snapshot", endpoint),
                endpoint -> withJetcd(
                        endpoint, client -> client.getMaintenanceClient().snapshot(OutputStream.nullOutputStream())));

        for (UnaryOperator<String> snapshot : snapshots) {
            assertThat(Long.parseLong(during(cluster, () -> compact(cluster), snapshot)))
                    .isGreaterThan((long) KEYS * VALUE.size());
            assertThat(during(cluster, () -> cluster.member(0).terminate(LIMIT), snapshot))
                    .isEqualTo(FAILED);
            cluster.start(0);
        }
    }
}
