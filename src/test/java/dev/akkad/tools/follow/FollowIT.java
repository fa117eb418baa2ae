package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static dev.akkad.tools.follow.Move.ROOT;
import static dev.akkad.tools.follow.Move.asRoot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is copied and what is refused, with one member on each side. */
@Group.Follow
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@AsProcesses(inCheck = false)
final class FollowIT {

    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,AKKAD", "AKKAD,ETCD"})
    void everyKindOfRevisionArrivesAndClientsMoveOn(Program from, Program to) {
        Move move = new Move(from, to, 1);
        Random random = new Random(1);
        IntStream.range(0, 30).forEach(i -> move.source.writeRandomly(random));
        long ended = move.source.grant(600);
        RunningCommand replicator = move.seeded().follow();
        long compacted = move.source.put("first", "1");
        move.awaitEqual(replicator);

        move.source.compact(compacted);
        IntStream.range(0, 100).forEach(i -> move.source.writeRandomly(random));
        AwkwardWrites.all(move.source);
        move.source.revoke(ended);
        long unused = move.source.grant(777);
        Tools.akkadctl(move.fronts(), "put", "through", "the front").ok();
        move.awaitEqual(replicator);
        String hash = move.source.hash();
        List<String> leases = move.source.akkadctl("lease", "list").lines();

        assertThat(move.cutOver().ok()).contains("the target serves", "hashes are equal at the source's last revision");
        assertThat(replicator.awaitExit()).as(replicator.output()).isZero();
        assertThat(move.target.hash()).isEqualTo(hash);
        assertThat(move.target.akkadctl("lease", "list").lines()).containsExactlyInAnyOrderElementsOf(leases);
        assertThat(move.target
                        .akkadctl("lease", "timetolive", Long.toHexString(unused))
                        .ok())
                .contains("TTL(777s)");
        Tools.akkadctl(move.fronts(), "put", "through", "again").ok();
        assertThat(move.target.keys()).containsEntry("through", "again");
        assertFails(move.source.akkadctl("put", "a", "b"), from == ETCD ? "corrupt cluster" : "is a standby");
        assertFails(move.run("--abort"), "too late to abort");
        assertThat(move.cutOver().ok()).contains("The cut-over is complete");
    }

    /** A delete for each key would be far larger than any request may be. */
    @Test
    void oneDeleteOfManyKeysIsReplayed() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        RunningCommand replicator = move.follow();
        move.source.putMany("k", 100_000);
        move.awaitEqual(replicator);

        move.source.deletePrefix("k");

        move.awaitEqual(replicator);
        assertThat(move.target.hash()).isEqualTo(move.source.hash());
    }

    @Test
    @Tier.Check
    void standbyServesStaleReadsAndWatchesUntilItIsPromoted() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        String metrics = "http://127.0.0.1:" + Ports.free(1).get(0);
        RunningCommand replicator = move.follow("--listen-metrics-url=" + metrics);
        RunningCommand watch = new RunningCommand(move.target.cluster().endpoints(), "watch", "k", "--rev=1");
        String lease = Long.toHexString(move.source.grant(600));
        move.source.akkadctl("put", "k", "copied", "--lease", lease).ok();
        move.awaitEqual(replicator);

        watch.awaitOutput("copied");
        assertThat(HttpPage.get(metrics + "/metrics").lines("akkad_follow_"))
                .contains(
                        "akkad_follow_revision 2",
                        "akkad_follow_lag_revisions 0",
                        "akkad_follow_hashes_equal_revision 2");
        assertThat(move.target.akkadctl("get", "k", "--consistency=s").ok()).contains("copied");
        assertThat(move.target.akkadctl("standby", "status").ok()).isEqualTo("STANDBY at revision 2");
        assertThat(move.target.cluster().member(0).metric("akkad_standby_mode")).isEqualTo(1);
        for (String refused : List.of(
                "get k",
                "put k v",
                "del k",
                "compaction 2",
                "lease grant 9",
                "role add r",
                "lease revoke " + lease,
                "lease keep-alive --once " + lease)) {
            assertFails(move.target.akkadctl((Object[]) refused.split(" ")), "this cluster is a standby");
        }

        assertThat(replicator.stop()).isZero();
        move.source.cluster().member(0).kill();
        assertFails(move.target.akkadctl("standby", "promote"), "needs --force");
        assertThat(move.target.akkadctl("standby", "promote", "--force").ok())
                .isEqualTo("SERVING at revision 1000000002");
        watch.awaitOutput("compacted");
        Tools.akkadctl(move.fronts(), "lease", "keep-alive", "--once", lease).ok();
        assertThat(move.target.put("k2", "v")).isEqualTo(1_000_000_003);
        String hash = move.target.hash();
        move.target.cluster().member(0).terminate(Subject.LIMIT);
        move.target.cluster().start(0);
        assertThat(move.target.hash()).isEqualTo(hash);
        assertThat(Subject.etcdutl("snapshot", "status", Move.snapshot(move.target)))
                .contains(", 1000000003, ");
    }

    @Test
    void differenceInAnOldRevisionBlocksTheCutOver() {
        Move move = new Move(ETCD, AKKAD, 1);
        try (Subject twin = new Subject(TestCluster.of(ETCD, 1))) {
            twin.put("k", "planted");
            twin.put("k", "same");
            move.seededFrom(Move.snapshot(twin));
        }
        move.source.put("k", "original");
        assertFails(move.run(), "it has revision 3, the source only 2");
        move.source.put("k", "same");

        assertFails(move.cutOver(), "HashKV of revision 3");
        assertFails(move.run(), "HashKV of revision 3");
        assertThat(move.source.put("k", "still serves")).isEqualTo(4);
        assertThat(move.target.akkadctl("standby", "status").ok()).startsWith("STANDBY");
    }

    @Test
    void whatCannotWorkIsRefusedWithItsReason() {
        Move move = new Move(ETCD, AKKAD, 1);
        move.source.put("k", "1");
        move.seeded();
        assertFails(move.source.akkadctl("follow", move.fronts()), "the same cluster");
        assertFails(
                Tools.akkadctl(move.fronts(), "follow", move.target.cluster().endpoints(), "--cut-over"), "is a front");
        assertThat(move.run("--abort").ok()).startsWith("No cut-over is in progress");
        try (Subject other = new Subject(TestCluster.of(ETCD, 1))) {
            other.put("k", "another history");
            other.put("k", "must not arrive");
            assertFails(other.akkadctl("follow", move.target.cluster().endpoints()), "revision 2 is another change");
            assertFails(other.akkadctl("follow", move.source.cluster().endpoints()), "neither the source nor");
        }
        move.source.compact(move.source.put("k", "2"));
        assertFails(move.run(), "compacted past the target's revision 2");

        move.target.akkadctl("standby", "promote", "--force").ok();
        assertFails(move.run(), "the target is not a standby");
        assertFails(move.cutOver(), "the target is not a standby");
    }

    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,ETCD"})
    void usersAndRolesAreCopiedWithTheirPasswords(Program from, Program to, @TempDir Path directory)
            throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "k".repeat(64));
        Move move = new Move(from, to, 1, "--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,priv-key=" + key);
        asRoot(
                move.source,
                "user add gone:p",
                "user add changed:old",
                "role add gone",
                "role add app",
                "role grant-permission app readwrite b");
        RunningCommand replicator = move.seeded().follow(ROOT);
        asRoot(
                move.source,
                "user add root:secret",
                "user grant-role root root",
                "auth enable",
                "user delete gone",
                "role delete gone",
                "user delete changed",
                "user add changed:new",
                "user add certified --no-password",
                "role revoke-permission app b",
                "role grant-permission app readwrite a",
                "user grant-role changed app");

        assertFails(move.cutOver("--user=changed:new"), "needs the root role");
        move.cutOver(ROOT, "--insecure-fence=" + Judges.isEtcd35()).ok();
        assertThat(replicator.awaitExit()).as(replicator.output()).isZero();
        assertThat(move.target.akkadctl("user", "list", ROOT).lines()).containsExactly("certified", "changed", "root");
        assertThat(move.target.akkadctl("role", "list", ROOT).lines()).containsExactly("app");
        move.target.akkadctl("put", "a", "1", "--user=changed:new").ok();
        assertFails(move.target.akkadctl("put", "b", "1", "--user=changed:new"), "permission denied");
        assertFails(move.target.akkadctl("put", "a", "1", "--user=changed:old"), "authentication failed");
        assertFails(move.target.akkadctl("put", "a", "1"), "user name is empty");
    }

    @Test
    void wayBackToSimpleTokensIsRefused() {
        Move move = new Move(AKKAD, ETCD, 1, "--bcrypt-cost=4");
        asRoot(move.source, "user add root:secret", "user grant-role root root", "auth enable");

        assertFails(move.seeded(ROOT).cutOver(ROOT), "the target uses simple tokens");
        asRoot(move.source, "put still serves");
    }

    static void assertFails(Shell.Result result, String reason) {
        assertThat(result.stderr()).as(result.toString()).contains(reason);
        assertThat(result.exit()).isNotZero();
    }
}
