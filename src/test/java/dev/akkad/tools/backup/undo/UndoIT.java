package dev.akkad.tools.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import dev.akkad.tools.client.Client;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@AlsoOnEtcd
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class UndoIT {
    private Subject subject;

    @BeforeEach
    void start() {
        subject = new Subject(TestCluster.of(1));
    }

    @AfterEach
    void stop() {
        subject.close();
    }

    @Test
    void showsTheChangesAndThenSparesWhatWasWrittenSinceItShowedThem() {
        List.of("app/gone", "app/changed", "app/same", "app/busy", "other").forEach(key -> subject.put(key, "old"));
        long good = subject.revision();
        subject.deletePrefix("app/gone");
        List.of("app/changed", "app/added", "app/busy", "other").forEach(key -> subject.put(key, "new"));
        long shown = subject.revision();

        assertThat(subject.akkadctl("undo", "app/", "--to-rev", good).lines())
                .containsExactly(
                        "delete app/added",
                        "create app/gone",
                        "update app/changed",
                        "update app/busy",
                        "1 to create, 2 to update, 1 to delete, 0 skipped; to write, add --until-rev " + shown
                                + " --yes");
        assertThat(subject.akkadctl("undo", "app/", "--match=g.ne$", "--to-rev", good)
                        .lines())
                .hasSize(2)
                .startsWith("create app/gone");
        assertThat(subject.revision()).isEqualTo(shown);
        subject.put("app/busy", "newer");
        long before = subject.put("app/later", "newer");

        assertThat(subject.akkadctl("undo", "app/", "--to-rev", good, "--until-rev", shown, "--yes")
                        .lines())
                .endsWith("skip   app/busy (written since)", "1 created, 1 updated, 1 deleted, 1 skipped");
        assertThat(subject.revision()).as("one revision for each key").isEqualTo(before + 3);
        assertThat(subject.keys())
                .isEqualTo(Map.of(
                        "app/gone",
                        "old",
                        "app/changed",
                        "old",
                        "app/same",
                        "old",
                        "app/busy",
                        "newer",
                        "app/later",
                        "newer",
                        "other",
                        "new"));

        subject.akkadctl("undo", "", "--to-rev", good, "--yes").ok();
        assertThat(subject.keys().values()).hasSize(5).containsOnly("old");
        assertThat(subject.akkadctl("undo", "", "--to-rev", good, "--yes").ok()).isEqualTo("nothing to undo");
    }

    @Test
    @Group.Backup
    void undoingALargeDeleteSparesAKeyWrittenSince() {
        subject.putMany("app/", 10_000);
        Map<String, String> expected = new HashMap<>(subject.keys());
        long deleted = subject.deletePrefix("app/");
        for (String key : List.of("app/77", "app", "apple")) {
            subject.put(key, "since");
            expected.put(key, "since");
        }

        assertThat(subject.akkadctl("undo", "app/", "--only-rev", deleted, "--yes")
                        .lines())
                .contains("skip   app/77 (written since)");

        assertThat(subject.keys()).isEqualTo(expected);
    }

    @Test
    void keysReturnInTheirOrderAlthoughSeveralAreSentAtOnce() throws Exception {
        Path directory = subject.cluster().directory();
        try (State before = new State(directory);
                State empty = new State(directory);
                Client client = subject.newClient()) {
            for (int i = 1; i <= 40; i++) {
                before.add(KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + i))
                        .setCreateRevision(i)
                        .setModRevision(i)
                        .setLease(i == 20 ? 99 : 0)
                        .build());
            }
            List<Plan.Step> steps = Plan.of(before, empty, empty, true);
            Reverter reverter = new Reverter(client, before);
            List<Plan.Action> done = new ArrayList<>();
            int rounds = 0;
            while (done.size() < steps.size()) {
                done.addAll(reverter.writeSome(steps.subList(done.size(), steps.size())));
                rounds++;
                assertThat(subject.keys())
                        .as("no key has overtaken another")
                        .hasSize(Collections.frequency(done, Plan.Action.CREATE));
            }

            assertThat(done).containsOnlyOnce(Plan.Action.SKIP_LEASE_ENDED);
            assertThat(subject.keys()).hasSize(39).doesNotContainKey("k20");
            assertThat(rounds).isLessThan(steps.size());
        }
    }

    @Test
    void theGuardSparesAWriteAfterThePlanAndToleratesARepeatedOne() throws Exception {
        Path directory = subject.cluster().directory();
        try (State before = new State(directory);
                State empty = new State(directory);
                Client client = subject.newClient()) {
            before.add(KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .setModRevision(1)
                    .build());
            Plan.Step step = Plan.of(before, empty, empty, false).get(0);
            Reverter reverter = new Reverter(client, before);

            assertThat(List.of(reverter.write(step), reverter.write(step))).containsOnly(Plan.Action.CREATE);
            assertThat(subject.put("k", "meanwhile")).isEqualTo(3);
            subject.put("k2", "bystander");
            assertThat(reverter.write(step)).isEqualTo(Plan.Action.SKIP_WRITTEN);
            assertThat(subject.keys()).isEqualTo(Map.of("k", "meanwhile", "k2", "bystander"));
        }
    }

    @Test
    void whenAskedAKeyReturnsWithItsLeaseUnlessThatHasEnded() {
        long alive = subject.grant(3600);
        long ended = subject.grant(3600);
        subject.put("k/alive", "", alive);
        subject.put("k/ended", "", ended);
        long deleted = subject.deletePrefix("k/");
        subject.revoke(ended);
        subject.put("kept", "");

        for (boolean writes : List.of(false, true)) {
            assertThat(subject.akkadctl("undo", "k/", "--only-rev", deleted, "--with-leases", "--yes=" + writes)
                            .lines())
                    .startsWith("create k/alive", "skip   k/ended (its lease has ended)");
        }

        assertThat(subject.keys()).containsOnlyKeys("k/alive", "kept");
        subject.revoke(alive);
        assertThat(subject.keys()).containsOnlyKeys("kept");
    }

    @Test
    void compactedRevisionsComeFromABackupOrASnapshotFile() {
        subject.put("k/a", "1");
        subject.put("k/b", "1");
        subject.backUpOnce();
        long good = subject.put("k/a", "2");
        long deleted = subject.deletePrefix("k/");
        subject.backUpOnce();
        subject.put("kept", "");
        subject.compact(subject.put("k/b", "since"));
        Path file = subject.restore("--rev", good);

        assertThat(subject.akkadctl("undo", "k/", "--to-rev", good).stderr()).contains("compacted", "--from");
        assertThat(subject.akkadctl("undo", "k/", "--only-rev", deleted, "--from", file)
                        .stderr())
                .contains("holds revisions 1 to 4, not 5");
        assertThat(subject.akkadctl("undo", "k/", "--to-rev", good, "--from", file)
                        .lines())
                .startsWith("create k/a", "update k/b");
        subject.akkadctl("undo", "k/", "--only-rev", deleted, "--from", subject.target(), "--yes")
                .ok();

        assertThat(subject.keys()).isEqualTo(Map.of("k/a", "2", "k/b", "since", "kept", ""));
        assertThat(Tools.akkadctl(
                                TestCluster.of(1).endpoints(),
                                "undo",
                                "k/",
                                "--to-rev",
                                good,
                                "--from",
                                subject.target())
                        .stderr())
                .contains("the backup is of cluster", "add --generation 1");
    }

    @Test
    void noLockComesBackAndNoneIsTakenAway() {
        subject.put("app/setting", "old");
        long good = subject.put("app/lock/a", "", subject.grant(3600));
        subject.deletePrefix("app/lock/a");
        subject.put("app/lock/b", "", subject.grant(3600));
        subject.put("app/setting", "new");

        assertThat(subject.akkadctl("undo", "app/", "--to-rev", good, "--yes").lines())
                .contains(
                        "skip   app/lock/a (leased; see --with-leases)",
                        "skip   app/lock/b (leased; see --with-leases)");

        assertThat(subject.keys()).isEqualTo(Map.of("app/setting", "old", "app/lock/b", ""));
    }

    @Test
    void thePreviewCountsSiblingsAndExactSparesThem() {
        List<String> keys = List.of("app/db", "app/db-replica", "app/db/user");
        keys.forEach(key -> subject.put(key, "old"));
        long good = subject.revision();
        keys.forEach(key -> subject.put(key, "new"));

        assertThat(subject.akkadctl("undo", "app/db", "--to-rev", good).stderr())
                .contains("1 of the changes are of keys that merely begin with", "app/db-replica");
        subject.akkadctl("undo", "app/db", "--exact", "--to-rev", good, "--yes").ok();

        assertThat(subject.keys()).isEqualTo(Map.of("app/db", "old", "app/db-replica", "new", "app/db/user", "new"));
    }

    @Test
    void aNamespaceReturnsByATimeAndObjectsOfItsNameStay() {
        List<String> own = List.of("/registry/namespaces/redis", "/registry/secrets/redis/key");
        List<String> others = List.of("/registry/secrets/prod/redis", "/registry/clusterroles/redis");
        Stream.concat(own.stream(), others.stream()).forEach(key -> subject.put(key, "old"));
        subject.backUpOnce();
        Instant good = Instant.now();
        subject.backUpOnce("--full-interval=1ms");
        own.forEach(subject::deletePrefix);
        others.forEach(key -> subject.put(key, "new"));
        subject.backUpOnce();

        assertThat(subject.akkadctl("undo", "/registry/", "--to-time", good, "--from", subject.target())
                        .stderr())
                .contains("2 of the changes lie outside namespace redis: 1 in namespace prod, 1 in no namespace");
        subject.akkadctl("undo", "--namespace=redis", "--to-time", good, "--from", subject.target(), "--yes")
                .ok();

        Map<String, String> keys = subject.keys();
        assertThat(own).map(keys::get).containsOnly("old");
        assertThat(others).map(keys::get).containsOnly("new");
        assertThat(subject.akkadctl("undo", "--namespace=redis", "--to-time", good)
                        .stderr())
                .contains("needs a backup");
    }

    @Test
    void aMistypedNamespaceIsNotTakenForOneWithoutChanges() {
        long before = subject.put("/registry/secrets/shop/key", "");
        subject.put("/registry/secrets/other/key", "");

        assertThat(subject.akkadctl("undo", "--namespace=shpo", "--to-rev", before)
                        .stderr())
                .contains("no key matches");
        assertThat(subject.akkadctl("undo", "--namespace=shop", "--to-rev", before)
                        .stderr())
                .doesNotContain("no key matches");
    }

    @Test
    void aKeyThatIsRefusedDoesNotStopTheRest() {
        String longKey = "app/" + "b".repeat(1000); // the guard repeats it, so that the transaction exceeds the limit
        subject.put("app/a", "");
        subject.put(longKey, "x".repeat((3 << 19) - 1100));
        subject.put("app/c", "");
        long deleted = subject.deletePrefix("app/");
        subject.put("other", "");

        Shell.Result result = subject.akkadctl("undo", "app/", "--only-rev", deleted, "--yes");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.stdout()).contains("failed " + longKey + " (etcdserver: request is too large)");
        assertThat(subject.keys()).containsOnlyKeys("app/a", "app/c", "other");
    }

    @Test
    void theBackupOfAnotherClusterWithTheSameIdIsRefused() {
        subject.put("app/db", "staging");
        long good = subject.put("other", "staging");
        subject.backUpOnce();
        subject.wipe();
        subject.put("other", "production");
        subject.put("app/db", "production");
        subject.deletePrefix("app/db");

        Shell.Result result = subject.akkadctl(
                "undo", "app/", "--to-rev", good, "--from", subject.target(), "--generation=1", "--yes");

        assertThat(result.stderr()).contains("it may be another cluster's backup");
        assertThat(subject.keys()).isEqualTo(Map.of("other", "production"));
    }

    @Test
    void refusesRevisionsThatMakeNoSense() {
        subject.put("k", "");
        for (String flags : List.of(
                "",
                "--to-rev=0",
                "--only-rev=1",
                "--to-rev=1 --only-rev=2",
                "--to-rev=2 --until-rev=1",
                "--to-rev=9",
                "--only-rev=3")) {
            assertThat(subject.akkadctl((Object[]) ("undo k --yes " + flags).split(" ", 0))
                            .exit())
                    .as(flags)
                    .isNotZero();
        }
        assertThat(subject.revision()).isEqualTo(2);
    }
}
