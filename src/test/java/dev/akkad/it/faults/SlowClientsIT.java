package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.KubeChunk;
import dev.akkad.it.cluster.KubeStorage;
import dev.akkad.it.cluster.KubeWatch;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.SleepingClient;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that request a lot and read slowly or never do not affect other clients. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Group.Limits
@AsProcesses
@AlsoOnEtcd
final class SlowClientsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String LIST = "/l/";
    private static final int LIST_KEYS = Scale.of(30_000, 200_000);
    private static final int LIST_VALUE_BYTES = 1_500;
    private static final String HEAP = Scale.of(0, 1) == 0 ? "-Xmx256m" : "-Xmx1g";
    private static final int LISTS = 3;

    private static final int SLEEPERS = 60;
    /** Just too few for a response in parts, which would hold less. */
    private static final int KEYS_READ_AT_ONCE = 4_800;

    private static final String TOO_LARGE =
            "akkad: response exceeds available memory; request fewer keys or retry later";

    private static final int WATCHED_PUTS = Scale.of(500, 3_000);
    private static final int WATCHED_BYTES = 100_000;
    private static final int SLEEPING_WATCHERS = 100;
    private static final String EVENTS_SENT = "etcd_debugging_mvcc_events_total";

    private final Random random = new Random(5);

    /** {@code akkad bench compare --rows lists} measures how long others wait. */
    @Test
    void putsGoOnWhileAllIsListed() {
        try (TestCluster cluster = filled(HEAP);
                KubeStorage storage = new KubeStorage(cluster.member(0).endpoint())) {
            CompletableFuture<Void> lists = CompletableFuture.runAsync(() -> listAll(storage));
            int puts = 0;
            for (; !lists.isDone(); puts++) {
                cluster.client(0).execute(Action.Write.put("/p/" + puts % 100, "value " + puts), LIMIT);
            }
            lists.join();

            assertThat(puts).as("more than one after each list and each stream").isGreaterThan(2 * LISTS + 1);
        }
    }

    private static void listAll(KubeStorage storage) {
        for (int i = 0; i < LISTS; i++) {
            RangeResponse list = storage.list(LIST);
            assertThat(list.getKvsCount()).isEqualTo(LIST_KEYS).isEqualTo((int) list.getCount());
            if (!Program.isEtcd35UnderTest()) { // it has no such call
                RangeResponse streamed = KubeChunk.merge(storage.stream(LIST, KubeStorage.prefixEnd(LIST), 0, 0));
                assertThat(streamed.getKvsList()).isEqualTo(list.getKvsList());
            }
        }
    }

    /** Together they ask for more than responses may use; each holds on to what it was given. */
    @Test
    void largeUnreadResponsesAreRefusedAndTheMemberSurvives() {
        List<SleepingClient> sleepers = new ArrayList<>();
        try (TestCluster cluster = filled(HEAP);
                KubeStorage storage = new KubeStorage(cluster.member(0).endpoint())) {
            for (int i = 0; i < SLEEPERS; i++) {
                SleepingClient sleeper = new SleepingClient(cluster.member(0).endpoint());
                sleepers.add(sleeper);
                sleeper.range(LIST, KEYS_READ_AT_ONCE);
                cluster.client(0).execute(Action.Write.put("/p/" + i, "value"), LIMIT);
            }
            Eventually.holds(
                    "some are refused",
                    LIMIT,
                    () -> isEndless()
                            || sleepers.stream()
                                    .anyMatch(sleeper -> !sleeper.refusals().isEmpty()));
            assertThat(sleepers.stream().flatMap(sleeper -> sleeper.refusals().stream()))
                    .allSatisfy(refusal -> {
                        assertThat(refusal.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
                        assertThat(refusal.getDescription()).isEqualTo(TOO_LARGE);
                    });
            assertThat(cluster.member(0).isAlive()).isTrue();
            assertThat(storage.page(LIST, KubeStorage.prefixEnd(LIST), 5, 0).getKvsCount())
                    .as("a short list is served")
                    .isEqualTo(5);

            sleepers.forEach(SleepingClient::close);
            Eventually.holds("a long list is served again", LIMIT, () -> listed(storage));
            assertThat(cluster.member(0).log()).doesNotContain("OutOfMemory", "LEAK");
        } finally {
            sleepers.forEach(SleepingClient::close);
        }
    }

    /** etcd buffers responses without a memory limit. */
    private static boolean isEndless() {
        return Program.underTest() == Program.ETCD;
    }

    private static boolean listed(KubeStorage storage) {
        try {
            return storage.list(LIST).getKvsCount() == LIST_KEYS;
        } catch (StatusRuntimeException refused) {
            assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
        }
    }

    /** A hundred watchers of the same keys do not read; the one that reads gets every event, within the same heap. */
    @Test
    void watchersThatDoNotReadCostLittleAndBlockNoOthers() {
        List<SleepingClient> sleepers = new ArrayList<>();
        try (TestCluster cluster = TestCluster.create(1)) {
            cluster.member(0).environment("AKKAD_JAVA_OPTS", HEAP);
            cluster.startAll();
            for (int i = 0; i < SLEEPING_WATCHERS; i++) {
                SleepingClient sleeper = new SleepingClient(cluster.member(0).endpoint());
                sleepers.add(sleeper);
                sleeper.watch("/w/");
            }
            putAndBeTold(cluster);
            double before = cluster.member(0).metric(EVENTS_SENT);
            putAndBeTold(cluster);

            assertThat(cluster.member(0).metric(EVENTS_SENT) - before)
                    .as("with their buffers full, the sleepers are sent nothing")
                    .isBetween(WATCHED_PUTS / 2.0, SLEEPING_WATCHERS * WATCHED_PUTS / 10.0);
            assertThat(cluster.member(0).log()).doesNotContain("OutOfMemory", "OutOfDirectMemory", "LEAK");
            assertThat(sleepers).allMatch(sleeper -> sleeper.refusals().isEmpty());
        } finally {
            sleepers.forEach(SleepingClient::close);
        }
    }

    private void putAndBeTold(TestCluster cluster) {
        try (Bulk bulk = new Bulk(cluster.member(0).endpoint());
                KubeStorage storage = new KubeStorage(cluster.member(0).endpoint());
                KubeWatch watch = storage.watch()) {
            long id = watch.create("/w/", 0, false);
            byte[] value = new byte[WATCHED_BYTES];
            random.nextBytes(value);
            for (int i = 0; i < WATCHED_PUTS; i++) {
                bulk.put("/w/" + i % 20, ByteString.copyFrom(value));
                if (i % 50 == 49) { // not more at once than a heap of this size takes
                    bulk.await();
                }
            }
            watch.awaitEvent(id, bulk.await());
        }
    }

    private TestCluster filled(String heap) {
        TestCluster cluster = TestCluster.create(1);
        try {
            cluster.member(0).environment("AKKAD_JAVA_OPTS", heap);
            cluster.startAll();
            byte[] value = new byte[LIST_VALUE_BYTES];
            try (Bulk bulk = new Bulk(cluster.member(0).endpoint())) {
                for (int i = 0; i < LIST_KEYS; i++) {
                    random.nextBytes(value);
                    bulk.put(LIST + "%07d".formatted(i), ByteString.copyFrom(value));
                }
                bulk.await();
            }
            return cluster;
        } catch (Throwable e) {
            cluster.close();
            throw e;
        }
    }
}
