package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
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
@Tier.Check
@Group.Kubernetes
final class KubeProgressIT {
    private static final String PODS = "/registry/pods/";
    private static final String LEASES = "/registry/leases/";
    private static final String QUIET = "/registry/namespaces/";

    private static final int PROGRESS_MIN = 30;

    /** Streams with watches up to date, watches of history, and new ones all the time; asked every 2 ms. */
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
                    var unused = principal.scheduleWithFixedDelay(stream::requestProgress, 0, 2, TimeUnit.MILLISECONDS);
                }
            }
            for (int round = 0; round < Tier.size(3, 5); round++) {
                controllers.awaitMore(100);
                streams.forEach(stream -> stream.create("/registry/", 2, false));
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
