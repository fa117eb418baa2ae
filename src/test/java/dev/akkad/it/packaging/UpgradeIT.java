package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.it.faults.PeerProxy;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Op;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster rolls from the last release to this one and back, under load: nothing is lost, and no read is wrong.
 */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Upgrade
@AsProcesses
final class UpgradeIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    static final int WRITES = 50;

    private final Path released = Release.SIXTH.executable();

    /**
     * Each member keeps its directory. The log is compacted so early that a restarted member needs a snapshot, mostly
     * from a leader of the other release.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rollsFromTheLastReleaseToThisOneAndBack(boolean hasAutopilot) {
        try (TestCluster cluster = TestCluster.create(
                3, "--snapshot-count=20", "--snapshot-catchup-entries=5", "--autopilot=" + hasAutopilot)) {
            cluster.members().forEach(member -> member.program(released));
            cluster.startAll();
            try (Watchers watchers = Watchers.start(cluster);
                    Load load = Load.start(cluster)) {
                load.awaitProgress(WRITES, LIMIT);
                roll(cluster, load, Program.AKKAD.executable());
                awaitProtocolOfAll(cluster);
                awaitOneHistory(cluster);
                load.awaitProgress(WRITES, LIMIT);
                roll(cluster, load, released);
                List<Op> ops = load.stop();

                cluster.awaitSameHash(LIMIT);
                Evidence.judge(cluster, ops, watchers);
            }
        }
    }

    /**
     * The proxy accepts a connection for a member that is down, and then closes it. The last release takes that for a
     * peer of the first one, and sends to it through Artery, which this release does not listen to.
     */
    @Test
    void rollsFromTheLastReleaseBehindATcpProxy() {
        try (TestCluster cluster = TestCluster.create(3);
                PeerProxy proxy = new PeerProxy(index -> cluster.isAlive(index)
                        ? OptionalLong.of(cluster.member(index).pid())
                        : OptionalLong.empty())) {
            cluster.members().forEach(member -> member.program(released).advertise(proxy.add(member.listener())));
            cluster.startAll();
            try (Watchers watchers = Watchers.start(cluster);
                    Load load = Load.start(cluster)) {
                load.awaitProgress(WRITES, LIMIT);
                roll(cluster, load, Program.AKKAD.executable());
                List<Op> ops = load.stop();

                cluster.awaitSameHash(LIMIT);
                Evidence.judge(cluster, ops, watchers);
            }
            assertThat(cluster.members())
                    .allSatisfy(
                            member -> assertThat(member.log()).doesNotContain("old_release", "Failed to deserialize"));
        }
    }

    /** As in a StatefulSet whose pods get an empty volume at each start. */
    @Test
    void anUpgradedMemberWithoutDataRejoinsUnderTheLastReleasesAutopilot() {
        try (TestCluster cluster = TestCluster.create(3, "--autopilot")) {
            cluster.members().forEach(member -> member.program(released));
            cluster.startAll();
            cluster.etcdctl().run("put", "k", "kept").ok();
            ClusterMember upgraded = cluster.member(2);
            upgraded.terminate(LIMIT);
            FileTree.delete(upgraded.dataDirectory());

            upgraded.program(Program.AKKAD.executable()).start(cluster.initialCluster());

            Eventually.holds(
                    "it votes", LIMIT.multipliedBy(3), () -> upgraded.log().contains("this member is a voter"));
            assertThat(cluster.etcdctl(2).run("get", "k").ok()).contains("kept");
        }
    }

    /** An owner's entry is read by the last release, and a refused tenant leaves none, so the way back stays open. */
    @Test
    void theFirstTenantWaitsForAllMembersAndLeasesWithOwnersDoNot() {
        try (TestCluster cluster = TestCluster.create(3, "--auto-compaction-retention=1h")) {
            cluster.member(2).program(released);
            cluster.startAll();
            Etcdctl akkadctl = cluster.etcdctl(0).akkadctl();
            akkadctl.run("lease", "grant", "600").ok();
            assertThat(akkadctl.run("tenant", "add", "pay", "--prefix=/pay/").stderr())
                    .contains("too old for tenants");
            assertThat(cluster.etcdctl(2).run("lease", "list").ok()).startsWith("found 1 leases");

            restart(cluster, 0, released);
            cluster.awaitSameHash(LIMIT);
            restart(cluster, 0, Program.AKKAD.executable());
            restart(cluster, 2, Program.AKKAD.executable());

            Eventually.holds(
                    "all members have announced this release",
                    LIMIT,
                    () -> akkadctl.run("tenant", "add", "pay", "--prefix=/pay/")
                            .stdout()
                            .contains("can no longer be downgraded"));
            assertThat(akkadctl.run("lease", "owners").ok()).contains("127.0.0.1");
        }
    }

    private static void restart(TestCluster cluster, int index, Path program) {
        assertThat(cluster.member(index).terminate(LIMIT)).isEqualTo(ExitCode.STOPPED);
        cluster.member(index).program(program).start(cluster.initialCluster());
        cluster.member(index).awaitReady();
    }

    /** Stops and starts each member as systemd would for the package's scripts. */
    private static void roll(TestCluster cluster, Load load, Path program) {
        for (ClusterMember member : cluster.members()) {
            load.around(() -> assertThat(member.terminate(LIMIT)).isEqualTo(ExitCode.STOPPED));
            load.awaitProgress(WRITES, LIMIT);
            member.program(program);
            member.start(cluster.initialCluster());
            member.awaitReady();
            load.spread();
            load.awaitProgress(WRITES, LIMIT);
        }
    }

    private static void awaitOneHistory(TestCluster cluster) {
        Eventually.holds("all members have one history id", LIMIT, () -> {
            List<String> lines = IntStream.range(0, cluster.size())
                    .mapToObj(index -> cluster.etcdctl(index)
                            .akkadctl()
                            .run("autopilot", "status")
                            .stdout())
                    .distinct()
                    .toList();
            return lines.size() == 1 && lines.get(0).contains("; history ");
        });
    }

    /** From here on members may send and write what only this release reads. */
    private static void awaitProtocolOfAll(TestCluster cluster) {
        List<Map<String, String>> before =
                cluster.members().stream().map(UpgradeIT::roundTrips).toList();
        for (int i = 0; i < cluster.size(); i++) {
            ClusterMember member = cluster.member(i);
            Map<String, String> earlier = before.get(i);
            Eventually.holds(member.name() + " hears that all speak this release's protocol", LIMIT, () -> {
                // The log records the second protocol; later ones are only announced, in each round trip.
                Map<String, String> renewed = roundTrips(member);
                renewed.entrySet().removeAll(earlier.entrySet());
                return renewed.size() == cluster.size() - 1 && member.log().contains("\"protocol\":\"SECOND\"");
            });
        }
    }

    /** The count for each peer. */
    private static Map<String, String> roundTrips(ClusterMember member) {
        return HttpPage.get(member.clientUrl() + "/metrics")
                .lines("etcd_network_peer_round_trip_time_seconds_count")
                .stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }
}
