package dev.akkad.it.api;

import static dev.akkad.it.cluster.EtcdClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.api.GrpcClient;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.clientspb.TopRequest;
import dev.akkad.machine.wire.pb.clientspb.TopResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCancelRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code --client-limits} and {@code akkadctl top --clients} on a real member. */
@Timeout(180)
@SharesTheMachine
final class ClientLimitsIT {
    @TempDir
    Path directory;

    private TestCluster cluster;

    private void start(String rules) throws IOException {
        cluster = TestCluster.of(1, "--bcrypt-cost=4", "--client-limits=" + save(rules));
    }

    private Path save(String rules) throws IOException {
        return Files.writeString(directory.resolve("limits.yaml"), rules);
    }

    private Shell.Result run(String line) {
        return LocalAkkadctl.run(cluster.endpoints(), false, line);
    }

    private double limited(String action) {
        return HttpPage.get(cluster.member(0).clientUrl() + "/metrics").lines("akkad_client_limited_total").stream()
                .filter(line -> line.contains("action=\"" + action))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll(".* ", "")))
                .sum();
    }

    @Test
    @Group.Api
    void aBlockedClientWritesNothingButKeepsItsLeaseAndItsHealthChecks() throws IOException {
        start("- {client: 127.0.0.1, calls-per-second: 0, dry-run: true}");
        String lease = run("lease grant 600").ok().split(" ", -1)[1];
        assertThat(limited("dry-run")).isOne();

        save("- {client: 127.0.0.1, calls-per-second: 0}");
        Eventually.holds(
                "the rule is loaded", () -> cluster.etcdctl().run("get", "k").exit() != 0);

        assertThat(cluster.etcdctl().run("put", "k", "v").stderr()).contains("Error: etcdserver: too many requests");
        assertThat(new Curl(cluster.member(0).clientUrl())
                        .post("/v3/kv/put", "{\"key\":\"aw==\"}")
                        .body())
                .contains("too many requests");
        Stream.of(
                        "lease keep-alive --once " + lease,
                        "endpoint health",
                        "compaction 1",
                        "defrag",
                        "top --clients --cluster",
                        "lease revoke " + lease)
                .forEach(line -> run(line).ok());
        assertThat(cluster.client(0).status().getHeader().getRevision()).isOne();
        assertThat(limited("refused")).isEqualTo(3);
    }

    /** A lease that nobody renews shows when the other, which is older, would have expired. */
    @Test
    @Group.Limits
    @AsProcesses
    void aLimitedClientKeepsItsLeaseBesideItsOwnFlood() throws IOException {
        start("- {client: 127.0.0.1, calls-per-second: 200}");
        String lease = run("lease grant 10").ok().split(" ", -1)[1];
        try (Etcdctl.Running renewal = cluster.etcdctl().start("lease", "keep-alive", lease)) {
            Eventually.holds("the lease is renewed", () -> renewal.output().contains("keepalived"));
            run("lease grant 20").ok();
            ProcessBuilder builder = new ProcessBuilder(
                            "bin/akkad",
                            "bench",
                            "put",
                            "--endpoints=" + cluster.endpoints(),
                            "--clients=500",
                            "--seconds=180")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("flood.log").toFile());
            builder.environment().put("AKKAD_NO_BUILD", "1");
            Process flood = builder.start();
            try {
                Eventually.holds("the flood exceeds the limit", Duration.ofMinutes(1), () -> limited("refused") > 0);
                Eventually.holds(
                        "the other lease expires",
                        Duration.ofMinutes(1),
                        () -> cluster.member(0).metric("etcd_debugging_server_lease_expired_total") > 0);

                assertThat(run("lease keep-alive --once " + lease).ok()).contains("TTL(10)");
                assertThat(renewal.isAlive()).as(renewal.output()).isTrue();
                assertThat(flood.isAlive()).isTrue();
                assertThat(cluster.member(0).metric("etcd_debugging_server_lease_expired_total"))
                        .isOne();
            } finally {
                Shell.destroy(flood);
            }
        }
    }

    @Test
    @Group.Api
    void observingAnElectionIsLimitedLikeAWatch() throws IOException {
        start("- {prefix: a/, calls-per-second: 0}\n- {prefix: b/, watches: 0}");

        for (String name : List.of("YQ==", "Yg==")) {
            assertThat(new Curl(cluster.member(0).clientUrl())
                            .post("/v3/election/observe", "{\"name\":\"" + name + "\"}")
                            .body())
                    .contains("too many ");
        }
    }

    @Test
    void aCallIsDelayedBeforeItIsRefused() throws IOException {
        start("- {prefix: /slow/, writes-per-second: 2}");

        Eventually.holds("a put is delayed", () -> run("put /slow/k v").ok().equals("OK") && limited("delayed") > 0);

        assertThat(limited("refused")).isZero();
    }

    @Test
    void aWatchBeyondTheLimitIsCancelledAndItsStreamLivesOn() throws Exception {
        start("- {client: '*', watches: 1}");
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes("k")))
                .build();
        try (GrpcClient client = new GrpcClient(cluster.member(0).clientPort())) {
            var stream = client.stream("etcdserverpb.Watch/Watch", create, WatchResponse.getDefaultInstance());
            stream.send(create);
            stream.send(create);
            assertThat(stream.next().getCanceled()).isFalse();
            assertThat(stream.next().getCancelReason()).startsWith("akkad: too many watches");
            assertThat(cluster.etcdctl().run("watch", "k").stderr()).contains("too many watches");
            assertThat(watches(client)).isOne();

            run("put k v").ok();
            assertThat(stream.next().getEventsCount()).isOne();

            stream.send(WatchRequest.newBuilder()
                    .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                    .build());
            stream.send(create);
            assertThat(List.of(stream.next(), stream.next()))
                    .extracting(WatchResponse::getCanceled)
                    .containsExactly(true, false);

            stream.cancel();
            Eventually.holds("its watch is closed", () -> watches(client) == 0);
            assertThat(run("history k").exit())
                    .as("a command that opens a watch")
                    .isZero();
        }
    }

    private static long watches(GrpcClient client) {
        return client.unary("clientspb.Clients/Top", TopRequest.getDefaultInstance(), TopResponse.getDefaultInstance())
                .getClients(0)
                .getWatches();
    }

    @Test
    @Group.Api
    void topNamesTheUserWhoListsAndALimitHoldsOnlyThatUser() throws IOException {
        start("- {client: batch, bytes-per-second: 1KiB}\n- {client: 127.0.0.1, calls-per-second: 0}");
        for (String user : List.of("root", "batch")) {
            run("user add " + user + ":p").ok();
            run("user grant-role " + user + " root").ok();
        }
        run("auth enable").ok();
        // The order counts measured time. So forget the setup, and let root pay for loading the classes of a list.
        cluster.member(0).kill();
        cluster.start(0);
        IntStream.range(0, 10)
                .forEach(key -> run("--user=root:p put /big/pods/" + key + " " + "v".repeat(100_000))
                        .ok());
        run("--user=root:p get /big/pods/ --prefix").ok();

        run("--user=batch:p get /big/pods/ --prefix").ok();
        assertThat(cluster.etcdctl()
                        .run("--user=batch:p", "get", "/big/pods/", "--prefix")
                        .stderr())
                .contains("too many requests");
        IntStream.range(0, 9)
                .forEach(list -> run("--user=root:p get /big/pods/ --prefix").ok());

        List<String> top = run("--user=root:p top --clients --cluster").lines();
        assertThat(top).allMatch(line -> line.length() <= 80);
        assertThat(top.get(2)).endsWith("  root");
        assertThat(top.get(3)).endsWith("    /big/pods/");
        assertThat(top)
                .as("one error, one call over the limit, and its delay")
                .anyMatch(line -> line.matches(".*B +1 .* 1 +\\S+s  batch"));
    }
}
