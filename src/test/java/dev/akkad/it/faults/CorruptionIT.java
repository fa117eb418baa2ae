package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.sim.check.Action;
import dev.akkad.store.Tampering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hashes equal etcd's, and detect a member whose data differs from the others'. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Disk
@AsProcesses
final class CorruptionIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int STEPS = 120;
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

    /** The hashes to compare with etcd's; each request names its revision. */
    private static List<String> hashes(TestCluster cluster, int member, long from, long to) {
        List<String> hashes = new ArrayList<>();
        for (long revision = from; revision <= to; revision++) {
            hashes.add(revision + ": " + cluster.client(member).hashKv(revision));
        }
        return hashes;
    }

    /** Puts, deletes and transactions over few keys, the same for every cluster. @return the revision afterwards */
    private static long write(TestCluster cluster, long seed) {
        Random random = new Random(seed);
        long revision = 0;
        for (int i = 0; i < STEPS; i++) {
            String key = "k" + random.nextInt(12);
            String other = "l" + random.nextInt(12);
            Action.Write write = switch (random.nextInt(6)) {
                case 0 -> Action.Write.delete(key);
                case 1 -> new Action.Write(List.of(), List.of(new Action.Put(key, "t" + i), new Action.Delete(other)));
                default -> Action.Write.put(key, "v" + i);
            };
            revision = ((dev.akkad.sim.check.Result.Wrote) cluster.client(0).execute(write, LIMIT)).revision();
        }
        return revision;
    }

    @Test
    void theSameHistoryHasTheSameHashesAsInEtcdAlsoAfterCompactions() {
        Map<Program, TestCluster> clusters = TestCluster.ofEachProgram(1);
        TestCluster akkad = clusters.get(Program.AKKAD);
        TestCluster etcd = clusters.get(Program.ETCD);
        List<TestCluster> all = List.of(akkad, etcd);
        long revision = 0;
        for (long seed = 1; seed <= 2; seed++) {
            for (TestCluster cluster : all) {
                revision = write(cluster, seed);
            }
            assertThat(hashes(akkad, 0, revision - STEPS / 2, revision))
                    .isEqualTo(hashes(etcd, 0, revision - STEPS / 2, revision));
            for (long compacted : List.of(revision - 20, revision - 7, revision - 1)) {
                all.forEach(cluster -> cluster.etcdctl()
                        .run("compaction", "--physical", Long.toString(compacted))
                        .ok());
                assertThat(hashes(akkad, 0, 1, revision)).isEqualTo(hashes(etcd, 0, 1, revision));
            }
        }
        assertThat(akkad.client(0).hashKv(revision - 21)).isEqualTo(COMPACTED);
        // As in etcd, the hashes of compactions are lost on restart.
        for (TestCluster cluster : List.of(akkad, etcd)) {
            cluster.member(0).terminate(LIMIT);
            cluster.start(0);
        }
        assertThat(hashes(akkad, 0, 1, revision)).isEqualTo(hashes(etcd, 0, 1, revision));
    }

    @Test
    void thePeriodicCheckNamesTheCorruptMemberAndStopsWrites() {
        try (TestCluster cluster = TestCluster.of(3, "--corrupt-check-time=1s")) {
            int wrong = cluster.follower();
            String id = memberId(cluster, wrong);
            corrupt(cluster, wrong);

            assertNamed(cluster, id);
            assertThatThrownBy(() -> cluster.client(wrong).execute(Action.Write.put("k", "w"), LIMIT))
                    .hasMessageContaining("DATA_LOSS")
                    .hasMessageContaining("etcdserver: corrupt cluster");
            Shell.Result put = cluster.etcdctl().run("put", "k", "w");
            assertThat(put.exit()).isEqualTo(1);
            assertThat(put.stderr()).contains("etcdserver: corrupt cluster");
            assertThat(cluster.etcdctl().run("get", "k").ok()).startsWith("k\n");
            String url = cluster.member(wrong).clientUrl();
            assertThat(HttpPage.get(url + "/readyz").body())
                    .contains("[-]data_corruption failed: alarm activated: CORRUPT");
            assertThat(HttpPage.get(url + "/health").body()).contains("\"health\":\"false\"", "ALARM CORRUPT");
            assertThat(HttpPage.get(url + "/metrics").lines("etcd_debugging_server_alarms"))
                    .containsExactly("etcd_debugging_server_alarms{alarm_type=\"CORRUPT\",server_id=\""
                            + Long.toHexString(Long.parseUnsignedLong(id)) + "\"} 1");

            // The alarm is raised again as long as the member's data differs.
            cluster.etcdctl().run("alarm", "disarm").ok();
            assertNamed(cluster, id);
        }
    }

    @Test
    void theCompactionCheckAndTheInitialCheckFindCorruption() {
        try (TestCluster cluster =
                TestCluster.of(3, "--experimental-compact-hash-check-enabled=true", "--compact-hash-check-time=1s")) {
            int wrong = cluster.follower();
            String id = memberId(cluster, wrong);
            long revision = write(cluster, 3);
            cluster.etcdctl().run("compaction", Long.toString(revision - 5)).ok();
            cluster.awaitSameHash(LIMIT);
            Eventually.holds(
                    "each member has hashed the compaction",
                    LIMIT,
                    () -> IntStream.range(0, cluster.size())
                            .allMatch(index ->
                                    cluster.client(index).hashKv(revision - 5).endsWith(" -1")));
            assertThat(cluster.members())
                    .extracting(member ->
                            cluster.client(cluster.members().indexOf(member)).hashKv(revision - 5))
                    .containsOnly(cluster.client(wrong).hashKv(revision - 5))
                    .first()
                    .asString()
                    .endsWith(" -1");
            corrupt(cluster, wrong);
            assertThat(cluster.etcdctl().run("alarm", "list").ok()).isEmpty();

            long now = cluster.client(wrong).status().getHeader().getRevision();
            cluster.etcdctl().run("compaction", Long.toString(now)).ok();

            assertNamed(cluster, id);
            cluster.member(wrong).terminate(LIMIT);
            cluster.member(wrong).flags("--feature-gates=InitialCorruptCheck=true");
            cluster.launch(wrong);
            assertThat(cluster.member(wrong).awaitEnd(LIMIT)).isEqualTo(ExitCode.STARTUP);
            assertThat(cluster.member(wrong).log())
                    .contains(Long.toHexString(Long.parseUnsignedLong(id)) + " found data inconsistency with peers");

            // One that agrees with a majority starts.
            int right = cluster.others(wrong)[0];
            cluster.member(right).terminate(LIMIT);
            cluster.member(right).flags("--feature-gates=InitialCorruptCheck=true");
            cluster.start(right);
            assertThat(cluster.member(right).log()).contains("initial corruption checking passed");
        }
    }

    private static String memberId(TestCluster cluster, int member) {
        return Long.toUnsignedString(cluster.client(member).status().getHeader().getMemberId());
    }

    private static void assertNamed(TestCluster cluster, String id) {
        Eventually.holds(
                "the alarm names " + id,
                LIMIT,
                () -> cluster.etcdctl()
                        .run("alarm", "list")
                        .stdout()
                        .strip()
                        .replaceAll(" +", " ") // Go prints one or two spaces between fields, depending on the build
                        .equals("memberID:" + id + " alarm:CORRUPT"));
    }

    /** Changes the value of one key in the member's store, in a way that no checksum detects. */
    static void corrupt(TestCluster cluster, int wrong) {
        cluster.client(wrong).execute(Action.Write.put("k", "right"), LIMIT);
        awaitStored(cluster, wrong);
        cluster.member(wrong).terminate(LIMIT);
        Tampering.changeValue(cluster.member(wrong).dataDirectory(), "k", "wrong");
        cluster.start(wrong);
    }

    /** Waits for two more store writes, because the first may have begun earlier. */
    private static void awaitStored(TestCluster cluster, int member) {
        double before = commits(cluster, member);
        Eventually.holds("it is in the store", LIMIT, () -> {
            cluster.client(member).execute(Action.Write.put("filler", "x"), LIMIT);
            return commits(cluster, member) >= before + 3;
        });
    }

    private static double commits(TestCluster cluster, int member) {
        String name = "etcd_disk_backend_commit_duration_seconds_count ";
        return HttpPage.get(cluster.member(member).clientUrl() + "/metrics").lines(name).stream()
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .sum();
    }
}
