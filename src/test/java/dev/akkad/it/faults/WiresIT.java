package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Op;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Network faults between member processes neither lose nor invent data. Traffic is held on every machine, and also
 * dropped where the machine allows it.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@SuppressWarnings("ImmutableEnumChecker") // functions without a state
@SharesTheMachine
@Group.Network
@AsProcesses
final class WiresIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int SOME_WRITES = 100;
    private static final int TEARS = 20;

    /** What happens to traffic on a cut link. */
    enum Kind {
        HELD(Cables::lay),
        LOST(Networks::lay);

        private final Function<TestCluster, Wires> layer;

        Kind(Function<TestCluster, Wires> layer) {
            this.layer = layer;
        }

        private Wires lay(TestCluster cluster) {
            assumeTrue(this == HELD || Networks.areAllowed(), "this machine allows no network namespaces");
            return layer.apply(cluster);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anIsolatedLeaderIsReplacedAndServesNoStaleRead(Kind kind) {
        run(kind::lay, (cluster, wires, load) -> {
            int old = cluster.leader();
            wires.isolate(old);
            Eventually.holds(
                    "the others have a leader",
                    LIMIT,
                    () -> cluster.leaderAmong(cluster.others(old)).isPresent());
            load.awaitProgress(SOME_WRITES, LIMIT);
            try (EtcdClient impatient = new EtcdClient(cluster.member(old).endpoint())) {
                assertThatThrownBy(() -> impatient.execute(Action.Read.of("k0"), Duration.ofSeconds(1)))
                        .isInstanceOf(CallFailedException.class);
            }
            wires.heal();
            Eventually.holds(
                    "it follows the new leader",
                    LIMIT,
                    () -> cluster.leaderAmong(new int[] {old}).isEmpty()
                            && cluster.client(old).status().getLeader() != 0);
        });
    }

    /** It still receives heartbeats, so it does not campaign; nor is its vote needed. */
    @ParameterizedTest
    @EnumSource
    void aFollowerThatCannotSendCausesNoElection(Kind kind) {
        run(kind::lay, (cluster, wires, load) -> {
            int leader = cluster.leader();
            long term = cluster.client(leader).status().getRaftTerm();
            int silent = cluster.others(leader)[0];
            for (int other : cluster.others(silent)) {
                wires.cut(silent, other);
            }
            load.awaitProgress(5 * SOME_WRITES, LIMIT);
            wires.heal();
            load.awaitProgress(SOME_WRITES, LIMIT);

            assertThat(cluster.leader()).isEqualTo(leader);
            assertThat(cluster.client(leader).status().getRaftTerm()).isEqualTo(term);
        });
    }

    @ParameterizedTest
    @EnumSource
    void oneMemberConnectingTwoPartitionsIsEnough(Kind kind) {
        run(kind::lay, (cluster, wires, load) -> {
            int bridge = cluster.follower();
            int[] sides = cluster.others(bridge);
            wires.cutBoth(sides[0], sides[1]);
            load.awaitProgress(5 * SOME_WRITES, LIMIT);
        });
    }

    @Test
    void repeatedResetsAndHighLatencyOnlyCauseDelay() {
        Random random = new Random(1);
        run(Cables::lay, (cluster, cables, load) -> {
            for (int i = 0; i < TEARS; i++) {
                int one = random.nextInt(cluster.size());
                int[] others = cluster.others(one);
                cables.tear(one, others[random.nextInt(others.length)]);
                load.awaitProgress(random.nextInt(10), LIMIT);
            }
            load.awaitProgress(SOME_WRITES, LIMIT);
            cables.stretch(Duration.ofMillis(30));
            load.awaitProgress(SOME_WRITES, LIMIT);
        });
    }

    @FunctionalInterface
    private interface Story<W extends Wires> {
        void play(TestCluster cluster, W wires, Load load);
    }

    private static <W extends Wires> void run(Function<TestCluster, W> layer, Story<W> story) {
        try (TestCluster cluster = TestCluster.create(3);
                W wires = layer.apply(cluster)) {
            cluster.startAll();
            try (Watchers watchers = Watchers.start(cluster);
                    Load load = Load.start(cluster)) {
                load.awaitProgress(SOME_WRITES, LIMIT);

                load.around(() -> {
                    story.play(cluster, wires, load);
                    wires.heal();
                });

                load.awaitProgress(SOME_WRITES, LIMIT);
                List<Op> ops = load.stop();
                cluster.awaitSameHash(LIMIT);
                Evidence.judge(cluster, ops, watchers);
            }
        }
    }
}
