package dev.akkad.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.cli.Akkadutl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What akkadctl does beyond etcdctl, run in this JVM. */
@Timeout(120)
@SharesTheMachine
final class OperatorCommandsIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static TestCluster cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(1);
    }

    private static Shell.Result run(String line) {
        return LocalAkkadctl.run(cluster.endpoints(), false, line);
    }

    private static String revisionOf(String write) {
        return run(write + " -w json").ok().replaceAll(".*\"revision\":(\\d+).*", "$1");
    }

    @Test
    void historyGoesOnAcrossDeletionsUpToTheCompaction() {
        List<String> at = Stream.of("put h 1", "del h", "put other 1", "put h 2", "put h 3", "del h")
                .map(OperatorCommandsIT::revisionOf)
                .toList();
        List<String> all = List.of(
                "revision " + at.get(5) + ", deleted",
                "revision " + at.get(4) + " (version 2)",
                "- 2",
                "+ 3",
                "revision " + at.get(3) + " (version 1), created",
                "+ 2",
                "revision " + at.get(1) + ", deleted",
                "revision " + at.get(0) + " (version 1), created",
                "+ 1");

        assertThat(run("history h").lines()).isEqualTo(all);
        assertThat(run("history h --limit=1").lines()).isEqualTo(all.subList(0, 4));
        assertThat(run("history never").exit()).isOne();
        run("compaction --physical " + at.get(0)).ok();
        assertThat(run("history h").ok()).endsWith("(version 1), what was before is compacted\n+ 1");
        run("compaction --physical " + at.get(2)).ok();
        assertThat(run("history h").lines()).isEqualTo(all.subList(0, 6));
    }

    @Test
    void onlyATerminalGetsControlCharactersAsText() {
        String stored = "\u001b]0;\u0007\r\u009b\u202e\udcff\u00e4";
        String before = revisionOf("put other 1");
        run("put c" + stored + " " + stored).ok();

        for (String line :
                List.of("history c" + stored, "diff c --rev=" + before, "tree c", "top --count=1 --interval=1ms")) {
            assertThat(LocalAkkadctl.run(cluster.endpoints(), true, line).ok())
                    .contains("␛]0;␇␍⟨U+009B⟩⟨U+202E⟩\\xffä")
                    .doesNotContain("\u001b]");
            assertThat(run(line).ok()).contains("\u001b]0;\u0007");
        }
    }

    @Test
    void aDryRunListsTheKeysThatExistAndWritesNothing() throws IOException {
        Path file = directory.resolve("keys");
        Stream.of("put i/1 a", "put i/2 b", "put i/3 c", "export " + file + " i/", "del i/1")
                .forEach(line -> run(line).ok());
        String revision = revisionOf("put i/3 newer");
        Path checkpoint = Files.writeString(directory.resolve("keys.done"), "kept");

        assertThat(run("import --dry-run --max-txn-ops=2 " + file).lines())
                .containsExactly(
                        "would overwrite i/2 (same value)",
                        "would overwrite i/3",
                        "would import 3 keys from " + file + ", overwriting 2");
        assertThat(revisionOf("get i/1")).isEqualTo(revision);
        assertThat(checkpoint).hasContent("kept");
    }

    @Test
    void anEmptyFileIsNoExportButOneWithoutKeysIs() throws IOException {
        Path file = directory.resolve("keys");
        for (String content : List.of("", "\n \n")) {
            assertThat(run("import " + Files.writeString(directory.resolve("empty"), content))
                            .exit())
                    .isEqualTo(3);
        }
        assertThat(run("export --rev=999999 " + file).exit()).isOne();
        assertThat(file).doesNotExist();

        run("export " + file + " nothing/").ok();
        assertThat(run("import " + file).ok()).startsWith("imported 0 keys");
    }

    @Test
    void anExportIsNotResumedAtAnotherRevision() {
        String export = "export --resume " + directory.resolve("keys") + " --rev=";
        run(export + revisionOf("put other 1")).ok();

        assertThat(run(export + revisionOf("put other 2")).exit()).isEqualTo(3);
    }

    @Test
    void aSavedSnapshotNamesItsRevision() {
        String revision = revisionOf("put other 1");
        Shell.Result saved = run("snapshot save " + directory.resolve("b.db"));

        assertThat(saved.lines()).hasSize(2);
        assertThat(saved.stderr()).isEqualTo("akkadctl: the snapshot is at revision " + revision + "\n");
    }

    @Test
    void removeKeepsItsAbbreviations() {
        assertThat(run("member r 7b").stderr()).contains("member not found");
        assertThat(run("member re 7b").stderr()).contains("member not found");
        assertThat(run("member rep 7b").stderr()).contains("no member is named");
    }

    @Test
    void saveKeepsItsShortestAbbreviation() {
        assertThat(run("snapshot s " + directory.resolve("b.db")).ok()).startsWith("Snapshot saved");
    }

    @Test
    @Group.CommandLine
    void membersAreAddressedByName() {
        try (TestCluster three = TestCluster.of(3, "--strict-reconfig-check=false")) {
            int follower = three.follower();
            String name = three.name(follower);
            LocalAkkadctl.run(three.endpoints(), false, "move-leader " + name).ok();
            Eventually.holds("it leads", LIMIT, () -> three.leader() == follower);
            String leader = three.member(follower).clientUrl();
            String other = three.name(three.follower());

            LocalAkkadctl.run(
                            leader,
                            false,
                            "member update " + name + " --peer-urls="
                                    + three.member(follower).peerUrl())
                    .ok();
            assertThat(LocalAkkadctl.run(leader, false, "member promote " + name)
                            .stderr())
                    .contains("can only promote a learner");
            LocalAkkadctl.run(leader, false, "member remove " + other).ok();
            assertThat(LocalAkkadctl.run(leader, false, "member list").lines())
                    .hasSize(2)
                    .noneMatch(row -> row.contains(", " + other + ", "));
        }
    }

    @Test
    @Group.CommandLine
    void withoutAMajorityTopWorksAndASnapshotTakesAFlag() throws IOException {
        try (TestCluster two = TestCluster.of(2)) {
            String left = two.member(0).clientUrl();
            LocalAkkadctl.run(left, false, "put app/a 1").ok();
            two.member(1).kill();
            Eventually.holds(
                    "no leader",
                    LIMIT,
                    () -> LocalAkkadctl.run(left, false, "endpoint status").ok().contains("no leader"));

            assertThat(LocalAkkadctl.run(left, false, "top --cluster --interval=1ms --command-timeout=3s")
                            .ok())
                    .contains(left + " has no leader", "connection refused", "app/");
            assertThat(LocalAkkadctl.run(left, false, "top --user=root:pw --command-timeout=3s")
                            .stderr())
                    .contains("needs a majority");
            assertSavedOnlyIfStaleIsAllowed(left);
        }
    }

    private void assertSavedOnlyIfStaleIsAllowed(String member) throws IOException {
        Path file = Files.writeString(directory.resolve("b.db"), "newer");
        Shell.Result refused = LocalAkkadctl.run(member, false, "snapshot save --command-timeout=3s " + file);
        assertThat(refused.exit()).isEqualTo(5);
        assertThat(refused.stderr()).contains("not known to be current", "--allow-stale", "akkadutl snapshot save");
        assertThat(file).hasContent("newer");
        assertThat(directory.resolve("b.db.part")).doesNotExist();

        assertThat(LocalAkkadctl.run(member, false, "snapshot save --allow-stale " + file)
                        .stderr())
                .contains("name a new file");
        assertThat(file).hasContent("newer");

        Shell.Result saved = LocalAkkadctl.run(member, false, "snapshot save --allow-stale " + file + ".rescued");
        assertThat(saved.ok()).contains("Snapshot saved");
        assertThat(saved.stderr()).contains("at revision 2", "may be stale");
    }

    private void assertSaved(String member) {
        Shell.Result saved = LocalAkkadctl.run(member, false, "snapshot save " + directory.resolve("b.db"));
        assertThat(saved.ok()).contains("Snapshot saved");
        assertThat(saved.stderr()).isEqualTo("akkadctl: the snapshot is at revision 2\n");
    }

    /** A learner never campaigns, so etcd's still names its leader when that has long been gone. */
    @ParameterizedTest
    @EnumSource(names = {"AKKAD", "ETCD"})
    @Group.CommandLine
    void aLearnerOrAnAlarmedMemberIsSavedWhileItIsCurrent(Program program) throws IOException {
        try (TestCluster own = TestCluster.of(program, 1, "--quota-backend-bytes=1000000")) {
            String voter = own.member(0).clientUrl();
            LocalAkkadctl.run(voter, false, "put a 1").ok();
            String learner = own.addLearner().clientUrl();
            Eventually.holds(
                    "the learner has started",
                    LIMIT,
                    () -> LocalAkkadctl.run(learner, false, "get a --consistency=s")
                            .stdout()
                            .equals("a\n1\n"));
            assertThat(LocalAkkadctl.run(voter, false, "put b " + "x".repeat(1_100_000))
                            .stderr())
                    .contains("database space exceeded");
            assertThat(LocalAkkadctl.run(voter, false, "alarm list").ok()).contains("NOSPACE");

            assertSaved(voter);
            assertSaved(learner);
            own.member(0).kill();
            assertSavedOnlyIfStaleIsAllowed(learner);
        }
    }

    @Test
    void twoKeysAreARangeOnlyAfterAPauseThatCanBeInterrupted() {
        run("put range/b 1").ok();
        for (String line : List.of("del range/a range/z", "txn")) {
            Thread caller = Thread.currentThread();
            OutputStream reader = new OutputStream() {
                @Override
                public void write(int ofTheWarning) {
                    caller.interrupt();
                }
            };
            Io io = new Io(
                    input("\ndel range/a range/z\n\n\n"), System.out, new PrintStream(reader, true, UTF_8), false);
            assertThatThrownBy(() -> Akkadctl.run(
                            "akkadctl", List.of(line.split(" ")), Map.of("ETCDCTL_ENDPOINTS", cluster.endpoints()), io))
                    .isInstanceOf(InterruptedException.class);
        }
        Shell.Result meant = run("del range/a range/z --range");
        assertThat(List.of(meant.ok(), meant.stderr())).containsExactly("1", "");
    }

    /** No login can tell while authentication is off, so the member itself refuses. */
    @Test
    void aUserWhoTakesNoPasswordGetsNoneBeforeAuthenticationIsOn() {
        run("user add certified --no-password").ok();
        Shell.Result refused = cluster.etcdctl()
                .akkadctl()
                .runWithInput("new\n", "user", "passwd", "certified", "--interactive=false");
        assertThat(refused.exit()).isOne();
        assertThat(refused.stderr()).contains("was added with --no-password");
    }

    private static InputStream input(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @EnumSource(names = {"AKKAD", "ETCD"})
    @Group.CommandLine
    void aUserWhoTakesNoPasswordIsNotSaidToHaveGotOne(Program program) {
        try (TestCluster own = TestCluster.of(program, 1)) {
            Stream.of("user add root:pw", "user add app --no-password", "auth enable")
                    .forEach(line ->
                            LocalAkkadctl.run(own.endpoints(), false, line).ok());

            Shell.Result refused = own.etcdctl()
                    .akkadctl()
                    .runWithInput("new\n", "user", "passwd", "app", "--interactive=false", "--user=root:pw");

            assertThat(refused.exit()).isOne();
            assertThat(refused.stdout()).isEmpty();
            assertThat(refused.stderr()).contains("was added with --no-password", "add it again");
        }
    }

    @Test
    @Group.CommandLine
    void theLogNamesWhoDeletedAKey() throws InterruptedException {
        try (TestCluster own = TestCluster.of(Program.AKKAD, 1)) {
            Stream.of("put k v", "user add root:pw", "auth enable", "del k --user=root:pw")
                    .forEach(line ->
                            LocalAkkadctl.run(own.endpoints(), false, line).ok());
            own.member(0).kill();
            ByteArrayOutputStream dump = new ByteArrayOutputStream();
            Io io = new Io(InputStream.nullInputStream(), new PrintStream(dump, true, UTF_8), System.err, false);

            assertThat(Akkadutl.run(
                            "akkadutl",
                            List.of("log", "dump", own.member(0).dataDirectory().toString()),
                            io))
                    .isZero();
            assertThat(dump.toString(UTF_8).lines().filter(line -> line.contains("\"user\":")))
                    .singleElement()
                    .asString()
                    .contains("delete_range")
                    .endsWith(",\"user\":\"root\"}");
        }
    }
}
