package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.SleepingClient;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.follow.Tripwire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Lists that are far longer than the member's heap, through etcd's Go client and the gateway. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Limits
@AsProcesses
@SharesTheMachine
final class LongListsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int VALUE_BYTES = 10_000;
    private static final String HELD = "akkad_answer_memory_bytes";

    private final TestCluster cluster = TestCluster.create(1, "--unsafe-no-fsync", "--bcrypt-cost=4");
    private final ClusterMember member = cluster.member(0);

    private static String value(int number) {
        return "%09d ".formatted(number).repeat(VALUE_BYTES / 10);
    }

    /** Returns the SHA-256 of what etcdctl prints for these keys. */
    private String fill(int keys) throws NoSuchAlgorithmException {
        member.environment("AKKAD_JAVA_OPTS", "-Xmx256m");
        cluster.startAll();
        MessageDigest printed = MessageDigest.getInstance("SHA-256");
        try (Bulk bulk = new Bulk(member.endpoint())) {
            for (int i = 0; i < keys; i++) {
                String key = "/l/%07d".formatted(i);
                bulk.put(key, ByteString.copyFromUtf8(value(i)));
                printed.update((key + "\n" + value(i) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            bulk.await();
        }
        return HexFormat.of().formatHex(printed.digest());
    }

    private static Shell.Result list(String endpoint, String flags) {
        String script = "set -o pipefail; \"$0\" --endpoints=%s --command-timeout=3m get /l/ --prefix %s | sha256sum";
        return Shell.run(
                LIMIT,
                Map.of(),
                List.of(
                        "bash",
                        "-c",
                        script.formatted(endpoint, flags),
                        Judges.etcdctl().toString()));
    }

    @Test
    void aGigabyteIsServedBesideTenReadersThatDoNotRead() throws NoSuchAlgorithmException {
        String hash = fill(100_000);
        try (SleepingClient sleepers = new SleepingClient(member.endpoint())) {
            IntStream.range(0, 10).forEach(i -> sleepers.range("/l/"));
            Eventually.holds("each holds one part", () -> (int) member.metric(HELD) >> 20 == 10);

            cluster.etcdctl().run("put", "k", "v").ok();
            assertThat(list(member.endpoint(), "").ok()).startsWith(hash);
            assertThat(sleepers.refusals()).isEmpty();
        }
        Eventually.holds("nothing is held", () -> member.metric(HELD) == 0);
    }

    @Test
    void neitherACompactionNorANewPasswordEndsAList() throws NoSuchAlgorithmException {
        String hash = fill(10_000);
        cluster.enableAuthentication();

        assertThat(listDuring(() -> cluster.etcdctl()
                                .runWithInput("secret\n", "user", "passwd", "root", "--interactive=false")
                                .ok())
                        .ok())
                .startsWith(hash);

        Shell.Result overtaken = listDuring(() -> {
            cluster.etcdctl().run("del", "/l/0009999").ok();
            cluster.etcdctl().run("compaction", "10002", "--physical").ok();
        });
        assertThat(overtaken.ok()).startsWith(hash);
    }

    /** The response waits for {@code meanwhile} soon after it has begun. */
    private Shell.Result listDuring(Runnable meanwhile) {
        AtomicInteger chunks = new AtomicInteger();
        try (Tripwire relay = new Tripwire(() -> {
            if (chunks.incrementAndGet() == 30) {
                meanwhile.run();
            }
            return false;
        })) {
            return list(relay.before(cluster), "--user=root:secret");
        }
    }

    @Test
    void theGatewaySendsOneDocument() throws IOException, NoSuchAlgorithmException {
        fill(3000);

        String all = "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"limit\":2999}";
        JsonNode list = new ObjectMapper()
                .readTree(Shell.run(
                                LIMIT,
                                Map.of(),
                                List.of(
                                        Judges.curl().toString(),
                                        "-sS",
                                        "--noproxy",
                                        "*",
                                        "-d",
                                        all,
                                        member.clientUrl() + "/v3/kv/range"))
                        .ok());

        assertThat(list.get("kvs").size()).isEqualTo(2999);
        assertThat(list.at("/kvs/2998/value").binaryValue()).asString().isEqualTo(value(2998));
        assertThat(list.get("more").asBoolean()).isTrue();
        assertThat(list.get("count").asInt()).isEqualTo(3000);
    }
}
