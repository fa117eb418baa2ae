package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.KubeStorage;
import dev.akkad.it.cluster.KubeWatch;
import dev.akkad.it.cluster.TestCluster;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A consistent read of kube-apiserver gets the store's revision, then requests progress until its watch cache has
 * reached it. Each request that goes unanswered, or is answered with an older revision, delays the read by 100 ms.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Kubernetes
final class KubeProgressTimeIT {
    private static final String PODS = "/registry/pods/";
    private static final String LEASES = "/registry/leases/";
    private static final String QUIET = "/registry/namespaces/";

    private static final int READS = 100;

    /** Writes through one member, and reads from a cache behind another. */
    @Test
    void theFirstRequestConfirmsThatACacheIsFresh() {
        try (TestCluster cluster = TestCluster.of(3);
                KubeControllers controllers = KubeControllers.start(cluster, PODS)) {
            controllers.awaitMore(100);
            int before = controllers.acknowledged();
            for (int member = 0; member < 3; member++) {
                try (KubeStorage storage =
                                new KubeStorage(cluster.member(member).endpoint());
                        KubeStorage writer =
                                new KubeStorage(cluster.member((member + 1) % 3).endpoint());
                        KubeWatch cache = storage.watch()) {
                    cache.create(QUIET, 0, false);
                    for (int i = 0; i < READS; i++) {
                        writer.create(LEASES + member + "-" + i, KubeStorage.bytes("x"), 0);
                        long revision = storage.get(QUIET).getHeader().getRevision();

                        cache.requestProgress();

                        cache.awaitProgress(revision);
                    }
                    assertThat(cache.responses())
                            .filteredOn(KubeWatch::isProgress)
                            .hasSize(READS);
                }
            }
            assertThat(controllers.stop()).as("others wrote meanwhile").hasSizeGreaterThan(before + READS / 10);
        }
    }
}
