package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.KubeStorage;
import dev.akkad.it.cluster.KubeWatch;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Very many watches, very long ones, and very short ones. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@SharesTheMachine
@Group.Limits
@AsProcesses
@AlsoOnEtcd
final class StreamsIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final ByteString VALUE = ByteString.copyFrom(new byte[64]);
    private static final int STREAMS = 100;
    private static final int WATCHES_OF_A_STREAM = 100;
    private static final int HISTORY = Scale.of(100_000, 1_000_000);
    private static final int HISTORY_KEYS = 1_000;
    private static final int CLIENTS = Scale.of(100, 400);
    private static final int DROPS = Scale.of(10, 50);
    private static final int PUTS_BETWEEN_DROPS = 50;

    /** Each of ten thousand watches has its own key, and gets that key's event once and nothing else. */
    @Test
    void tenThousandWatchesGetOneEventPerPut() {
        List<KubeStorage> connections = new ArrayList<>();
        try (TestCluster cluster = single("-Xmx512m");
                Bulk bulk = new Bulk(cluster.member(0).endpoint())) {
            List<KubeWatch> streams = new ArrayList<>();
            for (int i = 0; i < STREAMS; i++) {
                if (i % 10 == 0) {
                    connections.add(new KubeStorage(cluster.member(0).endpoint()));
                }
                KubeWatch stream = connections.get(i / 10).watch();
                streams.add(stream);
                for (int j = 0; j < WATCHES_OF_A_STREAM; j++) {
                    stream.ask(prefix(i, j), 0);
                }
            }
            assertThat(streams)
                    .allSatisfy(stream -> assertThat(stream.awaitCreated(WATCHES_OF_A_STREAM))
                            .extracting(WatchResponse::getWatchId)
                            .containsExactlyElementsOf(LongStream.range(0, WATCHES_OF_A_STREAM)
                                    .boxed()
                                    .toList()));

            for (int i = 0; i < STREAMS * WATCHES_OF_A_STREAM; i++) {
                bulk.put(prefix(i % STREAMS, i / STREAMS) + "key", VALUE);
            }
            bulk.await();
            for (int i = 0; i < STREAMS; i++) {
                assertToldOnce(i, streams.get(i));
            }
            awaitSessions(cluster, STREAMS);
            streams.forEach(KubeWatch::close);
            awaitSessions(cluster, 0);
        } finally {
            connections.forEach(KubeStorage::close);
        }
    }

    private static String prefix(int stream, int watch) {
        return "/%03d/%03d/".formatted(stream, watch);
    }

    private static void assertToldOnce(int number, KubeWatch stream) {
        Eventually.holds("all of stream " + number, LIMIT, () -> told(stream).size() >= WATCHES_OF_A_STREAM);
        Set<String> expected = new HashSet<>();
        for (int j = 0; j < WATCHES_OF_A_STREAM; j++) {
            expected.add(j + " " + prefix(number, j) + "key");
        }
        assertThat(told(stream)).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static List<String> told(KubeWatch stream) {
        return stream.responses().stream()
                .flatMap(response -> response.getEventsList().stream()
                        .map(event -> response.getWatchId() + " "
                                + event.getKv().getKey().toStringUtf8()))
                .toList();
    }

    @Test
    void aLongHistoryArrivesWholeAndInOrder() {
        try (TestCluster cluster = single("-Xmx1g");
                Bulk bulk = new Bulk(cluster.member(0).endpoint());
                Connection connection = new Connection(cluster)) {
            for (int i = 0; i < HISTORY; i++) {
                bulk.put("/h/" + i % HISTORY_KEYS, VALUE);
            }
            assertThat(bulk.await()).isEqualTo(HISTORY + 1L);
            long before = System.nanoTime();
            ResumingWatch watch = new ResumingWatch("/h/", 1);
            watch.resume(connection.channel());
            watch.await(HISTORY + 1L, LIMIT);
            System.err.printf(
                    "streams: %d events of history in %d ms, %d MiB resident at most%n",
                    HISTORY,
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before),
                    cluster.member(0).peakResidentBytes() >> 20);
            watch.drop();
            awaitSessions(cluster, 0);
        }
    }

    /** Some drop their stream, some their connection; all resume where they were, and no session leaks. */
    @Test
    void clientsThatDropAndResumeMissNothingAndLeaveNothing() {
        List<Connection> connections = new ArrayList<>();
        try (TestCluster cluster = single("-Xmx512m");
                Bulk bulk = new Bulk(cluster.member(0).endpoint());
                Connection shared = new Connection(cluster)) {
            List<ResumingWatch> watches = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                watches.add(new ResumingWatch("/s/", 1));
                connections.add(new Connection(cluster));
            }
            long last = 1;
            for (int round = 0; round <= DROPS; round++) {
                for (int i = 0; i < CLIENTS; i++) {
                    watches.get(i)
                            .resume(
                                    i % 2 == 0
                                            ? shared.channel()
                                            : connections.get(i).channel());
                }
                for (int i = 0; i < PUTS_BETWEEN_DROPS; i++) {
                    bulk.put("/s/" + i, VALUE);
                }
                // Half of the clients disconnect while events are being sent.
                for (int i = 0; i < CLIENTS / 2 && round < DROPS; i++) {
                    drop(i, watches.get(i), connections.get(i), cluster, connections);
                }
                last = bulk.await();
                for (int i = CLIENTS / 2; i < CLIENTS; i++) {
                    watches.get(i).await(last, LIMIT);
                    if (round < DROPS) {
                        drop(i, watches.get(i), connections.get(i), cluster, connections);
                    }
                }
            }
            for (ResumingWatch watch : watches) {
                watch.await(last, LIMIT);
                watch.drop();
            }
            awaitSessions(cluster, 0);
        } finally {
            connections.forEach(Connection::close);
        }
    }

    private static void drop(
            int i, ResumingWatch watch, Connection own, TestCluster cluster, List<Connection> connections) {
        if (i % 2 == 0) {
            watch.drop();
        } else {
            watch.forget();
            own.close();
            connections.set(i, new Connection(cluster));
        }
    }

    private static TestCluster single(String heap) {
        TestCluster cluster = TestCluster.create(1);
        cluster.member(0).environment("AKKAD_JAVA_OPTS", heap);
        return cluster.started();
    }

    /** The number of watch streams that the member serves. */
    private static double sessions(TestCluster cluster) {
        return HttpPage.get(cluster.member(0).clientUrl() + "/metrics").lines("akkad_watch_sessions ").stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow(() -> new AssertionError("/metrics has no akkad_watch_sessions"));
    }

    /** etcd has no such metric. */
    private static void awaitSessions(TestCluster cluster, int count) {
        if (Program.underTest() == Program.AKKAD) {
            Eventually.holds(count + " watch sessions", LIMIT, () -> sessions(cluster) == count);
        }
    }

    private static final class Connection implements AutoCloseable {
        private final ManagedChannel channel;

        private Connection(TestCluster cluster) {
            channel = NettyChannelBuilder.forTarget(
                            "dns:///" + cluster.member(0).endpoint())
                    .usePlaintext()
                    .disableRetry()
                    .build();
        }

        private ManagedChannel channel() {
            return channel;
        }

        @Override
        public void close() {
            channel.shutdownNow();
        }
    }
}
