package dev.akkad.it.heap;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.SleepingClient;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Revisions that would not fit the heap as objects, and the clients that watch them. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Heap
@AsProcesses
@SharesTheMachine
final class LargeRevisionsIT {
    private final TestCluster cluster = TestCluster.create(1, "--election-timeout=15000");
    private final ClusterMember member = cluster.member(0);

    private HeapClient start(int heapMebibytes) {
        HeapClient.withHeap(member, heapMebibytes);
        cluster.startAll();
        return new HeapClient(member);
    }

    @Test
    void oneRequestDeletesAMillionKeysAndACompactionTakesNothingFromItsWatcher() {
        try (HeapClient client = start(256)) {
            client.fill(0, 1_000_000, 8, 0);
            HeapClient.Deletes seen = client.watchDeletes(false);

            assertThat(client.deleteBefore(HeapClient.END)).isEqualTo(1_000_000);
            client.touch();
            client.compact(client.touch());

            seen.await(1_000_000);
            assertThat(seen.responses).hasValue(1);
            client.fill(0, 1, 0, 0);
            client.deleteBefore(HeapClient.END);
            seen.await(1_000_001);

            member.kill();
            cluster.start(0);
            assertThat(client.count()).isZero();
        }
    }

    @Test
    @SuppressWarnings("try") // the holder only has to run
    void aLeaseWithHalfAMillionKeysExpires() {
        try (HeapClient client = start(256)) {
            client.grant(7, 10);
            HeapClient.Deletes seen;
            try (Etcdctl.Running holder = cluster.etcdctl().start("lease", "keep-alive", "7")) {
                client.fill(0, 500_000, 8, 7);
                seen = client.watchDeletes(true);
            }

            seen.await(500_000);
            assertThat(seen.responses).as("the last fragments").hasValue(1);
        }
    }

    @Test
    void previousValuesOfTwiceTheHeapReachGoAndTheGatewayAsOneResponse() {
        try (HeapClient client = start(64)) {
            client.fill(0, 6000, 20_000, 0);
            client.deleteBefore(HeapClient.END);
            long revision = client.revision();

            String create = ("{\"create_request\":{\"key\":\"AA==\",\"range_end\":\"AA==\","
                            + "\"prev_kv\":true,\"start_revision\":%d}}")
                    .formatted(revision);
            assertThat(List.of(
                                    line(
                                                    0,
                                                    cluster.etcdctl()
                                                            .command(
                                                                    "watch",
                                                                    "--prefix",
                                                                    "/",
                                                                    "--prev-kv",
                                                                    "--rev=" + revision,
                                                                    "-w",
                                                                    "json"))
                                            .get("Events"),
                                    line(
                                                    1,
                                                    List.of(
                                                            Judges.curl().toString(),
                                                            "-sN",
                                                            "--noproxy",
                                                            "*",
                                                            "-d",
                                                            create,
                                                            member.clientUrl() + "/v3/watch"))
                                            .at("/result/events"))
                            .stream()
                            .map(events -> events.findValues("value").size()))
                    .containsExactly(6000, 6000);
        }
    }

    private static JsonNode line(int skipped, List<String> command) {
        try {
            Process process = new ProcessBuilder(command).start();
            try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
                return new ObjectMapper()
                        .readTree(lines.lines().skip(skipped).findFirst().orElseThrow());
            } finally {
                Shell.destroy(process);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void watchersThatDoNotReadStopNeitherWritesNorOtherWatchers() {
        try (HeapClient client = start(64);
                SleepingClient sleepers = new SleepingClient(member.endpoint())) {
            HeapClient.Deletes seen = client.watchDeletes(false);
            // Each falls asleep at other values, so they share none.
            for (int i = 0; i < 80; i++) {
                sleepers.watch(HeapClient.PREFIX);
                client.fill(100 * i, 100 * i + 100, 10_000, 0);
            }
            client.deleteBefore(HeapClient.END);

            seen.await(8000);
            assertThat(member.log()).contains("it does not read");
        }
    }

    @Test
    void watchesBeyondTheBudgetAreRefusedAndGiveWayToData() {
        try (HeapClient client = start(64)) {
            HeapClient.Deletes many =
                    client.watch(WatchCreateRequest.newBuilder().setKey(HeapClient.END), 30_000);
            assertThat(many.problems).singleElement().asString().contains("too many watches for this member's heap");

            client.fill(0, 350_000, 0, 0);

            Eventually.holds(
                    "the stream is ended", () -> many.problems.toString().contains("UNAVAILABLE"));
            Eventually.holds("nothing is held", () -> member.metric("akkad_watch_memory_bytes") == 0);
        }
    }
}
