package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member stops on SIGTERM, hands over, and answers the requests in flight. */
@Timeout(value = 360, unit = TimeUnit.SECONDS)
@Group.Lifecycle
@AsProcesses
final class StartStopIT {
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(60);

    private static final int WRITERS = 64;

    @Test
    void sigtermEndsEveryMemberWhateverTheOthersDo() {
        try (TestCluster cluster = TestCluster.of(3)) {
            int leader = cluster.leader();
            int[] others = cluster.others(leader);
            cluster.member(others[0]).kill();

            assertThat(cluster.member(leader).terminate(EXIT_LIMIT)).isEqualTo(terminated());
            assertThat(cluster.member(others[1]).terminate(EXIT_LIMIT)).isEqualTo(terminated());
        }
    }

    /** Without the hand-over there would be no leader until an election time-out, at least eight seconds. */
    @Test
    @AlsoOnEtcd
    void aLeaderThatStopsHandsOver() {
        try (TestCluster cluster = TestCluster.create(3, "--heartbeat-interval=100", "--election-timeout=8000")) {
            // An early election would be as quick as a hand-over. etcd ignores the variable.
            cluster.members().forEach(member -> member.environment("ETCD_FAST_FAILOVER", "false"));
            cluster.startAll();
            int leader = cluster.leader();
            int other = cluster.others(leader)[0];

            assertThat(cluster.member(leader).terminate(EXIT_LIMIT)).isEqualTo(terminated());
            Eventually.holds("a write after the leader stopped", Duration.ofSeconds(7), () -> {
                try {
                    cluster.client(other).execute(Action.Write.put("k", "v"), Duration.ofSeconds(1));
                    return true;
                } catch (CallFailedException e) {
                    return false;
                }
            });
        }
    }

    /** After "connection refused" a client can try another member; any other failure leaves a write in doubt. */
    @Test
    void requestsInFlightAreAnsweredBeforeAMemberStops() {
        try (TestCluster cluster = TestCluster.of(3)) {
            int leader = cluster.leader();
            int follower = cluster.others(leader)[0];

            assertThat(failuresWhileStopping(cluster, follower)).isEmpty();
            assertThat(failuresWhileStopping(cluster, leader)).isEmpty();
        }
    }

    /** The failures, other than "connection refused", of clients that write until their member is gone. */
    private static List<String> failuresWhileStopping(TestCluster cluster, int index) {
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        CountDownLatch busy = new CountDownLatch(20 * WRITERS);
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        for (int i = 0; i < WRITERS; i++) {
            String key = "w" + i;
            writers.execute(() -> {
                try {
                    while (true) {
                        cluster.client(index).execute(Action.Write.put(key, "v"), Duration.ofSeconds(10));
                        busy.countDown();
                    }
                } catch (CallFailedException e) {
                    if (!e.isRefused()) {
                        failures.add(e.getMessage());
                    }
                }
            });
        }
        try {
            assertThat(busy.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(cluster.member(index).terminate(EXIT_LIMIT)).isEqualTo(terminated());
            writers.shutdown();
            assertThat(writers.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            writers.shutdownNow();
        }
        return List.copyOf(failures);
    }

    private static int terminated() {
        // etcd ends with the signal itself.
        return Program.underTest() == Program.AKKAD ? 0 : 128 + 15;
    }
}
