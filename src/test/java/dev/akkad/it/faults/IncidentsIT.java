package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.bench.compare.load.GoProgram;
import dev.akkad.bench.compare.load.IncidentLoad;
import dev.akkad.bench.compare.load.IncidentLoad.Impact;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Jetcd;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Plays the same incidents on etcd and on akkad, at the leader and at a follower. Go's client and jetcd must lose no
 * more with akkad, apart from calls that were in flight on a connection that broke.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Group.Incidents
@AsProcesses
final class IncidentsIT {
    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);
    /** Long enough for an election. */
    private static final Duration OUTAGE = Duration.ofMillis(2_500);
    /** Calls go on for this long around an incident. */
    private static final Duration MARGIN = Duration.ofSeconds(1);
    /** At a megabyte a second, catching up takes longer than a call may wait. */
    private static final int MISSED_MEGABYTES = 16;
    /** What one member gets in about a second. */
    private static final int IN_FLIGHT_MAX = 60;

    private interface Day {
        Map<String, Impact> on(TestCluster cluster) throws Exception;
    }

    @Test
    void aStop() throws Exception {
        compareDirectly((cluster, victim) -> {
            cluster.member(victim).terminate(STOP_LIMIT);
            Eventually.pass(MARGIN);
            cluster.start(victim);
        });
    }

    @Test
    void aKill() throws Exception {
        compareDirectly((cluster, victim) -> {
            cluster.member(victim).kill();
            Eventually.pass(OUTAGE);
            cluster.start(victim);
        });
    }

    @Test
    void aFreeze() throws Exception {
        compareDirectly((cluster, victim) -> {
            cluster.member(victim).pause();
            Eventually.pass(OUTAGE);
            cluster.member(victim).resume();
        });
    }

    @Test
    void aRollingRestart() throws Exception {
        compareDirectly((cluster, first) -> {
            for (int i = 0; i < cluster.size(); i++) {
                int member = (first + i) % cluster.size();
                cluster.member(member).terminate(STOP_LIMIT);
                cluster.start(member);
                Eventually.pass(MARGIN);
            }
        });
    }

    @Test
    void aPartition() throws Exception {
        compareBehindProxies((cables, victim) -> {
            cables.isolate(victim);
            Eventually.pass(OUTAGE);
            cables.heal();
        });
    }

    @Test
    void aSlowCatchUp() throws Exception {
        compareBehindProxies((cables, victim) -> {
            TestCluster cluster = cables.cluster();
            cluster.member(victim).terminate(STOP_LIMIT);
            writeMegabytes(cluster);
            cables.throttle(victim);
            cluster.launch(victim);
            Eventually.pass(Duration.ofSeconds(MISSED_MEGABYTES));
            cables.heal();
            cluster.member(victim).awaitReady();
        });
    }

    private static void writeMegabytes(TestCluster cluster) {
        try (Client client = Jetcd.client(cluster, cluster.leader())) {
            for (int i = 0; i < MISSED_MEGABYTES; i++) {
                Jetcd.await(client.getKVClient().put(Jetcd.bytes("bulk"), ByteSequence.from(new byte[1_000_000])));
            }
        }
    }

    /** Without a proxy, which would accept connections for a member that is dead. */
    private static void compareDirectly(BiConsumer<TestCluster, Integer> incident) throws Exception {
        compare(cluster -> play(cluster, victim -> incident.accept(cluster, victim)));
    }

    private static void compareBehindProxies(BiConsumer<Cables, Integer> incident) throws Exception {
        compare(cluster -> {
            try (Cables cables = Cables.lay(cluster)) {
                return play(cluster, victim -> incident.accept(cables, victim));
            }
        });
    }

    private static void compare(Day day) throws Exception {
        Map<String, Impact> onEtcd = day.on(TestCluster.create(Program.ETCD, 3));
        Map<String, Impact> onAkkad = day.on(TestCluster.create(Program.AKKAD, 3));

        assertThat(onAkkad)
                .hasSize(4)
                .allSatisfy((name, akkad) -> assertThat(onEtcd).hasEntrySatisfying(name, etcd -> {
                    String both = "%s: akkad %s, etcd %s".formatted(name, akkad, etcd);
                    System.out.println(both);
                    assertThat(akkad.calls()).as(both).isGreaterThan(akkad.errors());
                    assertThat(akkad.inFlight()).as(both).isLessThanOrEqualTo(etcd.inFlight() + IN_FLIGHT_MAX);
                    akkad.failed()
                            .forEach((kind, count) -> assertThat(count)
                                    .as(both)
                                    .isLessThanOrEqualTo(etcd.failed().getOrDefault(kind, 0)));
                    assertThat(akkad.endedWatches()).as(both).isLessThanOrEqualTo(etcd.endedWatches());
                    assertThat(akkad.endedSessions()).as(both).isLessThanOrEqualTo(etcd.endedSessions());
                    assertThat(akkad.lostLocks()).as(both).isLessThanOrEqualTo(etcd.lostLocks());
                }));
    }

    private static Map<String, Impact> play(TestCluster cluster, IntConsumer incident) throws Exception {
        Path program = GoProgram.find(Program.CHECKOUT, System.getenv(), progress -> {});
        List<String> urls =
                cluster.members().stream().map(ClusterMember::clientUrl).toList();
        Map<String, Impact> impacts = new TreeMap<>();
        try (cluster) {
            cluster.startAll();
            for (String role : List.of("leader", "follower")) {
                try (JetcdLoad jetcd = new JetcdLoad(cluster);
                        IncidentLoad go = new IncidentLoad(program, urls)) {
                    Eventually.pass(MARGIN);
                    incident.accept(role.equals("leader") ? cluster.leader() : cluster.follower());
                    Eventually.pass(MARGIN);
                    jetcd.stop();
                    impacts.put(role + ", Go", go.finish());
                    impacts.put(role + ", jetcd", jetcd.finish());
                }
            }
        }
        return impacts;
    }
}
