package dev.akkad.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.bench.cli.BenchProgram;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Short loads on a real member: the counts must match what was done. */
@Slow
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Group.Units
class BenchLoadTest {
    private static final int REQUEST_BYTES_MAX = 1_000;

    @TempDir
    static Path directory;

    private static ActorMember member;
    private static String endpoint;

    @BeforeAll
    static void startOneMember() throws Exception {
        List<Integer> ports = Ports.free(2);
        String client = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        endpoint = "127.0.0.1:" + ports.get(0);
        member = ActorMember.start(ServerSettings.of(
                List.of(
                        "--data-dir=" + directory.resolve("data"),
                        "--max-request-bytes=" + REQUEST_BYTES_MAX,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer),
                Map.of()));
        member.ready().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @AfterAll
    static void stopIt() throws Exception {
        member.stop();
        member.termination().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static Ran run(String command) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of("--endpoints", endpoint, "--warmup-seconds", "0"));
        return Ran.bench(arguments);
    }

    private static JsonNode report(String command) throws IOException {
        Ran ran = run(command + " --json");
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        JsonNode report = new ObjectMapper().readTree(ran.out());
        assertThat(report.get("errors").asLong()).as(ran.out()).isZero();
        assertThat(report.get("mean_ms").asDouble()).isPositive();
        assertThat(report.get("max_ms").asDouble())
                .isGreaterThanOrEqualTo(report.get("p50_ms").asDouble());
        return report;
    }

    private long revision() {
        return member.system().node().status().store().revision();
    }

    @Test
    @Tier.Check
    void putsBesideListsAreCountedAndTheListsAreNot() throws Exception {
        long before = revision();

        JsonNode report = report("put --beside-lists --total 500 --clients 20 --connections 3 --keys 200");

        assertThat(report.get("workload").asText()).isEqualTo("put beside lists");
        assertThat(report.get("count").asLong()).isEqualTo(500);
        assertThat(revision()).isEqualTo(before + 200 + 500);
    }

    @Test
    void everyPutIsOneRevision() throws Exception {
        long before = revision();

        JsonNode report = report("put --total 500 --clients 20 --connections 3 --keys 50");

        assertThat(report.get("count").asLong()).isEqualTo(500);
        assertThat(revision() - before).isEqualTo(500);
    }

    @Test
    void theTotalIsSharedByTheThreads() throws Exception {
        long before = revision();

        JsonNode report = report("put --total 101 --clients 7 --connections 4 --threads 2");

        assertThat(report.get("count").asLong()).isEqualTo(101);
        assertThat(revision() - before).isEqualTo(101);
    }

    @Test
    void everyTransactionPuts() throws Exception {
        long before = revision();

        JsonNode report = report("txn --total 500 --clients 10 --keys 50");

        assertThat(report.get("count").asLong()).isEqualTo(500);
        assertThat(revision() - before).isEqualTo(500);
    }

    @Test
    void rangesFindTheKeysThatWereFilledIn() throws Exception {
        assertThat(report("range --total 500 --clients 10 --keys 40")
                        .get("count")
                        .asLong())
                .isEqualTo(500);
        assertThat(report("range --total 500 --clients 10 --keys 40 --serializable")
                        .get("count")
                        .asLong())
                .isEqualTo(500);
        assertThat(report("range --total 50 --keys 40 --limit 30").get("count").asLong())
                .isEqualTo(50);
    }

    @Test
    void aRangeThatFindsNothingIsAnError() {
        Ran ran = run("range --no-fill --total 30 --clients 2 --key-size 77");

        assertThat(ran.out()).contains("30 x NOT_FOUND: a response without the expected result");
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
    }

    @Test
    void everyWatcherReceivesEveryPut() throws Exception {
        long before = revision();

        JsonNode report = report("watch --total 20 --watchers 25 --connections 4");

        assertThat(report.get("count").asLong()).isEqualTo(20 * 25);
        assertThat(revision() - before).isEqualTo(20);
    }

    @Test
    void aPrefixWatcherReceivesThePutsOfAllKeys() throws Exception {
        JsonNode report = report("watch --prefix --total 500 --clients 20 --keys 100");

        assertThat(report.get("count").asLong()).isEqualTo(500);
    }

    @Test
    void everyKeepAliveIsAnswered() throws Exception {
        JsonNode report = report("lease --total 500 --clients 20 --connections 3");

        assertThat(report.get("count").asLong()).isEqualTo(500);
    }

    @Test
    void aTimedRunCountsRequestsThatEndWithinIt() throws Exception {
        JsonNode report = report("put --seconds 0.5 --clients 5");

        assertThat(report.get("seconds").asDouble()).isEqualTo(0.5);
        assertThat(report.get("count").asLong()).isPositive();
    }

    @Test
    void anEvenStreamSendsEveryRequestThatIsDue() throws Exception {
        long before = revision();

        JsonNode report = report("put --rate 200 --seconds 0.25 --threads 2");

        assertThat(report.get("count").asLong()).isEqualTo(50);
        assertThat(revision() - before).isEqualTo(50);
    }

    @Test
    void watchesAndKeepAlivesKeepARateToo() throws Exception {
        assertThat(report("watch --rate 500 --total 20 --watchers 3")
                        .get("count")
                        .asLong())
                .isEqualTo(60);
        assertThat(report("lease --rate 500 --total 20 --clients 3")
                        .get("count")
                        .asLong())
                .isEqualTo(20);
    }

    /** Last, because its leases expire later and move the revision that other tests count with. */
    @Test
    @Order(Integer.MAX_VALUE)
    void anApiServersCallsSucceedAndCompact() throws Exception {
        report("put --total 1"); // another benchmark's key is no obstacle
        long before = revision();

        // More than a page of each resource.
        JsonNode report = report("apiserver --objects 1600 --value-size 20 --total 500 --clients 4");

        assertThat(report.get("count").asLong()).isEqualTo(500);
        assertThat(member.system().node().status().store().compactRevision()).isGreaterThanOrEqualTo(before + 1600);
    }

    /** Neither a key beside the benchmark's own nor one that was deleted by mistake may lose its history. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void anApiServerRefusesAStoreThatOthersUse() throws Exception {
        String apiServer = "apiserver --objects 3 --value-size 20 --total 5";
        for (String change : List.of("put app v", "put bench-results v", "put bench/notes v", "del --prefix ")) {
            LocalAkkadctl.run(endpoint, false, "del --prefix ").ok();
            LocalAkkadctl.run(endpoint, false, change).ok();
            long before = revision();

            Ran refused = run(apiServer);

            assertThat(refused.exitCode()).as(change).isEqualTo(BenchProgram.FAILED);
            assertThat(refused.err()).contains("would erase the history", "--erase-history");
            assertThat(revision()).isEqualTo(before);
        }
        assertThat(member.system().node().status().store().compactRevision()).isNotPositive();
        report(apiServer + " --erase-history");
        assertThat(member.system().node().status().store().compactRevision()).isPositive();
        LocalAkkadctl.run(endpoint, false, "del --prefix ").ok();
    }

    @Test
    void theLeaderIsFound() throws Exception {
        assertThat(report("put --leader --total 10").get("count").asLong()).isEqualTo(10);
    }

    @Test
    void failedRequestsAreCountedByStatusWithTheFirstMessage() {
        long before = revision();

        Ran ran = run("put --total 40 --clients 4 --value-size " + 2 * REQUEST_BYTES_MAX);

        assertThat(ran.out())
                .contains("errors      40")
                .contains("40 x INVALID_ARGUMENT: etcdserver: request is too large");
        assertThat(ran.exitCode()).isEqualTo(BenchProgram.FAILED);
        assertThat(revision()).isEqualTo(before);
    }
}
