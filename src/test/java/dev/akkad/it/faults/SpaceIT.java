package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Quotas, alarms, compactions by schedule and defragmenting: with the real etcdctl, and beside the real etcd. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Disk
@AsProcesses
final class SpaceIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String DEFRAGMENTING = "etcd_disk_defrag_inflight";
    private static final int QUOTA = 65_536;
    private static final String CHUNK = "v".repeat(1_000);
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";

    @Test
    void aQuotaOf64KiBActsAsInEtcd() {
        try (TestCluster akkad = TestCluster.of(1, "--quota-backend-bytes=" + QUOTA);
                TestCluster etcd = TestCluster.of(Program.ETCD, 1, "--quota-backend-bytes=" + QUOTA)) {
            List<String> seen = run(akkad, true);
            assertThat(seen).isEqualTo(run(etcd, false));
            assertThat(String.join("\n", seen)).contains(NO_SPACE, "alarm:NOSPACE", "Finished defragmenting");
        }
    }

    /**
     * Takes a store through exceeding its quota, and returns etcdctl's output without what differs between clusters.
     */
    private static List<String> run(TestCluster cluster, boolean isAkkad) {
        List<String> seen = new ArrayList<>();
        Etcdctl etcdctl = cluster.etcdctl();
        etcdctl.run("lease", "grant", "1000").ok();
        int puts = fill(cluster);
        long size = cluster.client(0).status().getDbSize();
        if (isAkkad) { // etcd counts only what it has committed, which it does every 100 ms
            assertThat(puts).as("puts of 1 KiB").isBetween(50, 64);
            assertThat(size).as("with 28 bytes for each record").isBetween(QUOTA - 2_048L, QUOTA + 28L * puts);
        }

        note(seen, cluster, "alarm", "list");
        note(seen, cluster, "put", "a", "b");
        note(seen, cluster, "lease", "grant", "60");
        note(seen, cluster, "get", "k0", "--keys-only");
        note(seen, cluster, "endpoint", "health");
        seen.add(HttpPage.get(cluster.member(0).clientUrl() + "/health").body().contains("\"false\"") ? "ill" : "well");
        noteTxn(seen, cluster, "put a b");
        noteTxn(seen, cluster, "get a");
        noteTxn(seen, cluster, "del k0");
        // Nothing was freed: the alarm comes back with the first put.
        note(seen, cluster, "alarm", "disarm");
        note(seen, cluster, "put", "a", CHUNK);
        note(seen, cluster, "alarm", "list");

        etcdctl.run("del", "k", "--prefix").ok(); // as many as there was room for
        long revision = cluster.client(0).status().getHeader().getRevision();
        note(seen, cluster, "compaction", Long.toString(revision));
        note(seen, cluster, "put", "a", "b");
        note(seen, cluster, "defrag");
        note(seen, cluster, "put", "a", "b");
        note(seen, cluster, "alarm", "disarm");
        note(seen, cluster, "put", "a", "b");
        note(seen, cluster, "alarm", "list");
        note(seen, cluster, "endpoint", "health");
        assertThat(cluster.client(0).status().getDbSize()).isLessThan(size / 2 + 4_096);
        return seen;
    }

    private static int fill(TestCluster cluster) {
        for (int i = 0; ; i++) {
            try {
                cluster.client(0).execute(Action.Write.put("k" + i, CHUNK), LIMIT);
            } catch (CallFailedException e) {
                assertThat(e).hasMessageContaining("RESOURCE_EXHAUSTED").hasMessageContaining(NO_SPACE);
                return i;
            }
        }
    }

    private static void note(List<String> seen, TestCluster cluster, String... command) {
        note(seen, cluster, cluster.etcdctl().run(command));
    }

    private static void noteTxn(List<String> seen, TestCluster cluster, String operation) {
        note(seen, cluster, cluster.etcdctl().runWithInput("\n" + operation + "\n\n\n", "txn"));
    }

    private static void note(List<String> seen, TestCluster cluster, Shell.Result result) {
        String said = result.exit() + ": " + result.stdout() + result.stderr();
        seen.add(said.replace(cluster.member(0).endpoint(), "ENDPOINT")
                .replaceAll("memberID:\\d+", "memberID:N")
                .replaceAll("took (= )?[^ \n]+", "took T")
                .replaceAll("\"(ts|target|peer)\":\"[^\"]*\"", "\"$1\"")
                .replaceAll("(compacted revision|deleted) \\d+", "$1 N")
                .replaceAll("(lease) [0-9a-f]{10,}", "$1 N"));
    }

    @Test
    void anOperatorIsWarnedBeforeTheQuotaIsReached() {
        try (TestCluster cluster = TestCluster.of(1, "--quota-backend-bytes=" + QUOTA)) {
            String metrics = cluster.member(0).clientUrl() + "/metrics";
            while (ratio(metrics) < 0.81) {
                cluster.client(0).execute(Action.Write.put("k" + ratio(metrics), CHUNK), LIMIT);
            }
            Eventually.holds(
                    "a warning", LIMIT, () -> cluster.member(0).log().contains("the store is near its quota: "));
            assertThat(HttpPage.get(metrics).lines("etcd_server_quota_backend_bytes "))
                    .hasSize(1)
                    .allSatisfy(line -> assertThat(Double.parseDouble(line.split(" ", -1)[1]))
                            .isEqualTo(QUOTA));
            assertThat(HttpPage.get(metrics).lines("etcd_debugging_server_alarms{"))
                    .isEmpty();

            fill(cluster);

            assertThat(ratio(metrics)).isBetween(0.9, 1.0);
            assertThat(HttpPage.get(metrics).lines("etcd_debugging_server_alarms{"))
                    .hasSize(1);
        }
    }

    private static double ratio(String metrics) {
        String name = "akkad_quota_used_ratio ";
        return HttpPage.get(metrics).lines(name).stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void defragmentingGivesSpaceBackWhileEverythingGoesOn() {
        int keys = 20;
        try (Labs labs = Labs.start(1)) {
            TestCluster cluster = labs.cluster();
            String value = "v".repeat(20_000);
            for (int i = 0; i < 1_000; i++) {
                cluster.client(0).execute(Action.Write.put("k" + i % keys, value + i), LIMIT);
            }
            long revision = cluster.client(0).status().getHeader().getRevision();
            cluster.etcdctl()
                    .run("compaction", "--physical", Long.toString(revision))
                    .ok();
            Eventually.holds("most is removed", LIMIT, () -> inUse(cluster) < 4L * keys * value.length());
            assertThat(size(cluster)).isGreaterThan(10L * keys * value.length());
            String hash = cluster.client(0).hashKv(revision);

            assertThat(labs.put(0, "defragBeforeCopy", "sleep(600000)")).isEqualTo(204);
            assertThat(cluster.etcdctl()
                            .run(LIMIT, "defrag", "--command-timeout=30s")
                            .ok())
                    .as("a long defragmentation goes on after its answer")
                    .startsWith("Finished defragmenting etcd member["
                            + cluster.member(0).endpoint() + "]");
            for (int i = 0; i < keys; i++) {
                cluster.client(0).execute(Action.Write.put("meanwhile", "x" + i), LIMIT);
            }
            assertThat(cluster.member(0).metric(DEFRAGMENTING)).isOne();
            labs.heal(0);

            Eventually.holds("it has ended", LIMIT, () -> cluster.member(0).metric(DEFRAGMENTING) == 0);
            Eventually.holds("space is given back", LIMIT, () -> size(cluster) < 2 * inUse(cluster));
            assertThat(cluster.client(0).hashKv(revision)).isEqualTo(hash);
            assertThat(HttpPage.get(cluster.member(0).clientUrl() + "/metrics").body())
                    .contains("etcd_disk_backend_defrag_duration_seconds_count 1");
            assertNothingIsLostInTheMiddle(cluster);
        }
    }

    private static void assertNothingIsLostInTheMiddle(TestCluster cluster) {
        long last = cluster.client(0).status().getHeader().getRevision();
        cluster.etcdctl().run("compaction", Long.toString(last)).ok();
        String hash = cluster.client(0).hash();
        try (Etcdctl.Running defrag = cluster.etcdctl().start("defrag")) {
            Eventually.holds(
                    "it has begun",
                    LIMIT,
                    () -> cluster.member(0).log().split("starting to defragment", -1).length > 2 || !defrag.isAlive());
            cluster.member(0).kill();
        }
        cluster.start(0);
        assertThat(cluster.client(0).hash()).isEqualTo(hash);
    }

    private static long size(TestCluster cluster) {
        return cluster.client(0).status().getDbSize();
    }

    private static long inUse(TestCluster cluster) {
        return cluster.client(0).status().getDbSizeInUse();
    }

    @Test
    void historyIsCompactedByScheduleAndOnlyByTheLeader() {
        try (TestCluster cluster = TestCluster.of(3, "--auto-compaction-retention=1s")) {
            long first = ((Result.Wrote) cluster.client(0).execute(Action.Write.put("k", "first"), LIMIT)).revision();
            Eventually.holds("the first revision is compacted on all members", LIMIT, () -> {
                cluster.client(0).execute(Action.Write.put("k", "later"), LIMIT);
                return IntStream.range(0, cluster.size()).allMatch(member -> isCompacted(cluster, member, first));
            });
            List<ClusterMember> compactors = cluster.members().stream()
                    .filter(member -> member.log().contains("auto periodic compaction to "))
                    .toList();
            assertThat(compactors)
                    .isNotEmpty()
                    .allSatisfy(member ->
                            assertThat(member.log()).contains(" leader " + memberId(cluster, member) + " (was"));
        }
    }

    private static String memberId(TestCluster cluster, ClusterMember member) {
        return Long.toHexString(cluster.client(cluster.members().indexOf(member))
                .status()
                .getHeader()
                .getMemberId());
    }

    private static boolean isCompacted(TestCluster cluster, int member, long revision) {
        Shell.Result result = cluster.etcdctl(member).run("get", "k", "--rev=" + revision, "--consistency=s");
        return result.exit() != 0 && result.stderr().contains("required revision has been compacted");
    }
}
