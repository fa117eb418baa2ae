package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.Tools.akkadutl;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.AlsoOnEtcd;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Key;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a target's record and heartbeats protect, and what they must still allow. */
@AlsoOnEtcd
@Group.Backup
@SharesTheMachine
@AsProcesses
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class OwnershipIT {
    private final Subject owner = new Subject(TestCluster.of(1));
    private final Path target = owner.target();

    @AfterEach
    void stop() {
        owner.close();
    }

    @Test
    void aStrangerChangesNothingUntilAnOperatorNamesTheOwner() throws IOException {
        owner.put("owner", "production");
        owner.backUpOnce();
        Map<Path, String> before = FileTree.hashes(target);
        try (Subject stranger = new Subject(TestCluster.of(1))) {
            stranger.put("owner", "staging");

            Shell.Result refused = once(stranger, "--keep-daily=0");

            assertThat(refused.exit()).isOne();
            assertThat(FileTree.hashes(target)).isEqualTo(before);
            assertThat(once(stranger, "--take-over-from=1").exit()).isOne();
            once(stranger, "--take-over-from=" + wordAfter("--take-over-from ", refused))
                    .ok();
            assertThat(akkadutl("lineage", "show", target).ok()).contains("Generation 2: ", "--keep-daily 30");
        }
    }

    @Test
    void aCloneTakesOverOnlyWhenItsIdleOwnerHasStopped() {
        Key key = key("only");
        owner.put("k", "v");
        RunningCommand service = service(key.encryptTo());
        try (Subject clone = new Subject(TestCluster.of(1))) {
            clone.restartFrom(owner.restore("--identity", key.identity()), "--bump-revision=1000", "--mark-compacted");

            assertThat(once(clone, key.encryptTo()).stderr()).contains("is still being backed up");

            owner.put("k", "later");
            assertThat(service.stop()).isZero();
            assertThat(owner.assertRestorable(key.identity())).hasSize(1);
            assertThat(once(clone, key.encryptTo()).stderr())
                    .contains("generation 2 begins", "backed up to revision 1002");
        }
    }

    @Test
    void aCloneDoesNotTakeOverBetweenTwoRunsOfAJob() throws IOException {
        owner.put("k", "v");
        Instant lastRun = Instant.now().minus(Duration.ofHours(1));
        new DirectoryStorage(target)
                .create(
                        new Heartbeat(lastRun, 1, 1, 1, true, Duration.ZERO, Duration.ZERO, Duration.ZERO).toString(),
                        out -> {});
        owner.backUpOnce();
        try (Subject clone = new Subject(TestCluster.of(1))) {
            clone.restartFrom(owner.restore());

            assertThat(once(clone, "--keep-daily=1").stderr()).contains("is still being backed up");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlagThatIsLeftOutDeletesNothing(boolean hasRecord) throws IOException {
        owner.put("k", "v");
        owner.backUpOnce("--keep-daily=100");
        Name newest = snapshots().last();
        for (int days = 1; days < 90; days++) {
            Name older = Name.snapshot(1, newest.revision(), newest.time().minus(Duration.ofDays(days)));
            Files.copy(target.resolve(newest.toString()), target.resolve(older.toString()));
        }
        if (!hasRecord) {
            Files.delete(target.resolve("target-000001"));
        }

        assertThat(akkadutl("backup", "prune", target, "--dry-run").ok()).startsWith("would delete expired objects: 0");
        owner.backUpOnce();
        akkadutl("backup", "prune", target).ok();
        assertThat(snapshots()).hasSize(90);

        owner.backUpOnce("--keep-daily=10");
        assertThat(snapshots()).hasSize(10);
    }

    @Test
    void aChangeOfKeyEndsAndALostKeyHidesOnlyItsOwnObjects() throws IOException {
        Key old = key("old");
        Key next = key("next");
        Path file = Files.writeString(
                target.resolveSibling("recipients"), "\uFEFF# new\r\n\r\n" + next.recipient() + " \r\n");
        owner.put("k", "1");
        owner.backUpOnce(old.encryptTo());
        owner.put("k", "2");
        owner.backUpOnce(old.encryptTo(), "--recipients-file", file);

        Shell.Result all = akkadutl("backup", "verify", target, "--identity", next.identity());
        assertThat(all.exit()).isOne();
        assertThat(all.stdout()).contains("matching hashes: 1, locked objects: 2");
        akkadutl("backup", "verify", target, "--newest", "--identity", next.identity())
                .ok();
        assertThat(akkadutl("backup", "keys", target, "--identity", next.identity())
                        .stdout()
                        .lines()
                        .filter(line -> line.endsWith("locked")))
                .singleElement()
                .asString()
                .startsWith(old.recipient().substring(0, 12) + "...: 2 objects");

        owner.put("k", "3");
        assertThat(once(owner, "--recipients-file=" + file).stderr()).contains("would drop a recipient");
        owner.backUpOnce(next.encryptTo(), "--recipients-file", file, "--keep-changes=0s", "--keep-daily=0");
        assertThat(akkadutl("backup", "keys", target, "--identity", next.identity())
                        .lines())
                .hasSize(1);
        owner.assertRestorable(next.identity());
        assertThat(once(owner, "--recipients-file=" + Files.writeString(file, "# none\n"))
                        .stderr())
                .contains("names no recipient");
    }

    @Test
    void aProcessWithOutdatedRecipientsExitsAndCannotBringThemBack() {
        Key old = key("old");
        Key next = key("next");
        owner.put("k", "v");
        RunningCommand outdated = service(old.encryptTo());

        RunningCommand current = service(old.encryptTo() + "," + next.recipient());

        assertThat(outdated.awaitExit()).isOne();
        assertThat(once(owner, old.encryptTo()).stderr()).contains("has changed the recipients");
        assertThat(current.stop()).isZero();
    }

    @Test
    void aPrintedStateIsTheSameAfterALaterSnapshotOfItsRevision() throws IOException {
        owner.akkadctl("user", "add", "app", "--no-password").ok();
        owner.put("k", "v");
        owner.backUpOnce();
        Path first = target.resolveSibling("first.db");
        String state = wordAfter("its state is ", akkadutl("backup", "restore", target, first));
        Name base = snapshots().last();
        owner.akkadctl("user", "delete", "app").ok();
        owner.backUpOnce();

        assertThat(Files.mismatch(owner.restore("--rev=2"), first)).isNotNegative();
        assertThat(owner.restore("--state", state)).hasSameBinaryContentAs(first);

        Files.delete(target.resolve(base.toString()));
        assertThat(akkadutl("backup", "restore", target, first, "--state", state)
                        .stderr())
                .contains("Error: " + base + " is missing");
    }

    @Test
    void anIdleClusterIsNotCopiedAgainButItsTimesAndItsEndAreKnown() throws IOException {
        owner.put("k", "v");
        owner.backUpOnce();
        Instant idle = Instant.now();

        assertThat(owner.backUpOnce("--full-interval=1ms")).doesNotContain("taking a snapshot");
        owner.restore("--time", idle);

        long last = owner.put("k", "last");
        owner.backUpOnce();
        Files.delete(target.resolve(Name.changes(1, last).toString()));
        assertThat(akkadutl("backup", "verify", target).stderr())
                .contains("Error: generation 1 lacks the changes of revisions 3 to 3");
    }

    private Shell.Result once(Subject cluster, String flag) {
        return cluster.akkadctl("backup", "run", target, "--once", flag);
    }

    private RunningCommand service(String flag) {
        RunningCommand service = new RunningCommand(
                owner.cluster().endpoints(), "backup", "run", target, "--changes-interval=50ms", flag);
        service.awaitOutput("as it was stored");
        return service;
    }

    private static String wordAfter(String text, Shell.Result result) {
        assertThat(result.stderr()).contains(text);
        return result.stderr().split(text, 2)[1].split("\\s", 2)[0];
    }

    private Key key(String name) {
        return Key.in(owner.cluster().directory(), name);
    }

    private NavigableSet<Name> snapshots() throws IOException {
        return new Catalog(new DirectoryStorage(target).list()).all(Name.Kind.SNAPSHOT);
    }
}
