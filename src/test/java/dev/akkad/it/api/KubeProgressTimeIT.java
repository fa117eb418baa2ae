package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.KubeStorage;
import dev.akkad.it.cluster.KubeWatch;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A requested progress notification that comes late delays every consistent read of kube-apiserver. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Group.Kubernetes
final class KubeProgressTimeIT {
    private static final String PODS = "/registry/pods/";
    private static final String LEASES = "/registry/leases/";
    private static final String QUIET = "/registry/namespaces/";
    /** How often kube-apiserver requests progress while a read waits. */
    private static final Duration ASKED_EVERY = Duration.ofMillis(100);

    private static final int SAMPLES = 25;

    /** How long a read waits until its cache is known to include all earlier writes, compared with etcd. */
    @Test
    void aCacheIsConfirmedFreshAsFastAsWithEtcd() {
        Waits etcd = waits(Program.ETCD);
        Waits tested = waits(Program.underTest());
        if (tested.isMuchLongerThan(etcd)) {
            // They ran one after the other, so other load on the machine may have hit only one of them.
            etcd = etcd.shorter(waits(Program.ETCD));
            tested = tested.shorter(waits(Program.underTest()));
        }

        System.err.printf("progress: etcd %s, %s %s%n", etcd, Program.underTest(), tested);
        assertThat(tested.isMuchLongerThan(etcd))
                .as("%s next to %s", tested, etcd)
                .isFalse();
    }

    private record Waits(Duration median, Duration ninetieth) {
        private boolean isMuchLongerThan(Waits other) {
            return median.compareTo(other.median.multipliedBy(2)) >= 0
                    || ninetieth.compareTo(other.ninetieth.multipliedBy(2)) >= 0;
        }

        private Waits shorter(Waits other) {
            return ninetieth.compareTo(other.ninetieth) <= 0 ? this : other;
        }

        private static Waits of(long[] nanos) {
            Arrays.sort(nanos);
            return new Waits(Duration.ofNanos(nanos[nanos.length / 2]), Duration.ofNanos(nanos[nanos.length * 9 / 10]));
        }
    }

    /** Writes through one member, reads from a cache behind another. */
    private static Waits waits(Program program) {
        Random random = new Random(7);
        long[] nanos = new long[3 * SAMPLES];
        ScheduledExecutorService principal = Executors.newSingleThreadScheduledExecutor();
        try (TestCluster cluster = TestCluster.of(program, 3);
                KubeControllers controllers = KubeControllers.start(cluster, PODS)) {
            controllers.awaitMore(100);
            for (int member = 0; member < 3; member++) {
                try (KubeStorage storage =
                                new KubeStorage(cluster.member(member).endpoint());
                        KubeStorage writer =
                                new KubeStorage(cluster.member((member + 1) % 3).endpoint());
                        KubeWatch stream = storage.watch()) {
                    stream.create(QUIET, 0, false);
                    var asking = principal.scheduleAtFixedRate(
                            stream::requestProgress, 0, ASKED_EVERY.toMillis(), TimeUnit.MILLISECONDS);
                    for (int i = 0; i < SAMPLES; i++) {
                        Eventually.pass(Duration.ofMillis(random.nextInt((int) ASKED_EVERY.toMillis())));
                        String key = LEASES + member + "-" + i;
                        long revision = writer.create(key, KubeStorage.bytes("x"), 0)
                                .getHeader()
                                .getRevision();
                        nanos[member * SAMPLES + i] = stream.awaitProgress(revision);
                    }
                    asking.cancel(false);
                }
            }
            NavigableMap<Long, KubeControllers.Change> written = controllers.stop();
            assertThat(written).as("others wrote meanwhile").hasSizeGreaterThan(SAMPLES);
            return Waits.of(nanos);
        } finally {
            principal.shutdownNow();
        }
    }
}
