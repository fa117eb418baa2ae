package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.KubeStorage;
import dev.akkad.it.cluster.KubeWatch;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Requested progress notifications, by which a watch cache knows that it is up to date. One that comes too early
 * corrupts the cache permanently.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Kubernetes
final class KubeProgressIT {
    private static final String PODS = "/registry/pods/";
    private static final String LEASES = "/registry/leases/";
    private static final String QUIET = "/registry/namespaces/";

    private static final int PROGRESS_MIN = 30;

    /** Several batches of history. All of it would take a slow machine longer in each round, while it grows. */
    private static final int HISTORY_MAX = 2_500;

    /** Run every 2 ms. It waits for an answer, up to 50 ms, so that requests cannot pile up on a busy machine. */
    private static final class Asker implements Runnable {
        private final KubeWatch stream;
        private long answers = -1;
        private int turnsWaited;

        Asker(KubeWatch stream) {
            this.stream = stream;
        }

        @Override
        public void run() {
            if (stream.progressAnswers() > answers || ++turnsWaited == 25) {
                answers = stream.progressAnswers();
                turnsWaited = 0;
                stream.requestProgress();
            }
        }
    }

    /** Streams with watches up to date, watches of history, and new ones all the time. */
    @Test
    void noEventComesAfterProgressThatCoversIt() {
        List<KubeWatch> streams = new ArrayList<>();
        List<KubeStorage> storages = new ArrayList<>();
        ScheduledExecutorService principal = Executors.newSingleThreadScheduledExecutor();
        try (TestCluster cluster = TestCluster.of(3);
                KubeControllers controllers = KubeControllers.start(cluster, PODS, LEASES)) {
            controllers.awaitMore(300);
            for (ClusterMember member : cluster.members()) {
                KubeStorage storage = new KubeStorage(member.endpoint());
                storages.add(storage);
                for (int i = 0; i < 2; i++) {
                    KubeWatch stream = storage.watch();
                    streams.add(stream);
                    List.of(PODS, LEASES, QUIET)
                            .forEach(prefix ->
                                    KubeReflector.list(storage, prefix, 100).watch(stream, true));
                    var unused = principal.scheduleWithFixedDelay(new Asker(stream), 0, 2, TimeUnit.MILLISECONDS);
                }
            }
            for (int round = 0; round < 5; round++) {
                controllers.awaitMore(100);
                long from = Math.max(2, controllers.acknowledged() - HISTORY_MAX);
                streams.forEach(stream -> stream.create("/registry/", from, false));
            }
            long last = controllers.stop().lastKey();

            for (KubeWatch stream : streams) {
                Eventually.holds(
                        "progress reaches " + last, Duration.ofSeconds(30), () -> stream.requestedProgress() >= last);
                assertThat(KubeRules.complaints(stream.responses())).isEmpty();
                assertThat(stream.responses().stream()
                                .filter(response -> KubeWatch.isProgress(response)
                                        && response.getWatchId() == KubeWatch.EVERY_WATCH))
                        .hasSizeGreaterThan(PROGRESS_MIN);
            }
            principal.shutdownNow();
        } finally {
            principal.shutdownNow();
            streams.forEach(KubeWatch::close);
            storages.forEach(KubeStorage::close);
        }
    }
}
