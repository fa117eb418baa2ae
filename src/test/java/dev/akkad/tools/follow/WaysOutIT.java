package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static dev.akkad.tools.follow.FollowIT.assertFails;
import static dev.akkad.tools.follow.Move.ROOT;
import static dev.akkad.tools.follow.Move.asRoot;
import static dev.akkad.tools.follow.Move.hasAlarm;
import static dev.akkad.tools.follow.Move.mode;
import static dev.akkad.tools.follow.Move.takesWrites;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.tools.backup.Hints;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What goes wrong around a cut-over, and the advice for it, pasted into a shell and run to its end. */
@Group.CutOver
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@AsProcesses
final class WaysOutIT {
    @TempDir
    private Path directory;

    @Test
    void wipedStandbyRelaysAndIsSeededAgainAndOneRestoredWithoutTheFlagDoesNotStart() {
        Move move = new Move(ETCD, AKKAD, 1);
        TestCluster target = move.target.cluster();
        move.source.put("k", "live");
        move.restore(Move.snapshot(move.source));
        target.launch(0);
        assertThat(target.member(0).awaitEnd(Subject.LIMIT)).isOne();
        assertThat(target.member(0).log()).contains("has won no cut-over or promotion", "--front-serves");

        Move.wipe(move.target);
        target.startAll();
        Tools.akkadctl(move.fronts(), "put", "through", "the front").ok();
        assertThat(move.source.keys()).containsKey("through");

        seedAsAdvised(move, "the target is not a standby");
    }

    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,ETCD"})
    void targetThatTheSourceHasCompactedPastIsSeededAgain(Program from, Program to) {
        Move move = new Move(from, to, 1).seeded();
        move.source.put("k", "1");
        move.source.compact(move.source.put("k", "2"));

        seedAsAdvised(move, "compacted past the target's revision 1");
    }

    private void seedAsAdvised(Move move, String reason) {
        Shell.Result refused = move.run();
        assertFails(refused, reason);
        Hints.run(refused.stderr(), directory, "");
        ClusterMember member = move.target.cluster().member(0);
        member.kill();
        member.flags("--data-dir=" + directory.resolve("m1-seed-" + move.source.revision()));
        move.target.cluster().start(0);
        move.awaitEqual(move.follow());
    }

    @Test
    void targetOfAWipedSourceIsSavedAndNotOverwritten() {
        Move move = new Move(ETCD, AKKAD, 1, "--bcrypt-cost=4");
        move.source.put("only", "copy");
        Move.enableAuthentication(move.source);
        move.seeded(ROOT);
        Move.wipe(move.source);
        move.source.cluster().startAll();

        Shell.Result refused = move.run("--dest-user=root:secret");

        assertFails(refused, "may have the only copy");
        assertThat(refused.stderr()).doesNotContain("restore", "secret");
        Hints.run(refused.stderr(), directory, "secret");
        assertThat(Subject.etcdutl("snapshot", "status", directory.resolve("target-2.db")))
                .contains(", 2, ");
    }

    @ParameterizedTest
    @EnumSource(names = {"ETCD", "AKKAD"})
    void sourceThatReturnsAfterAPromotionIsFenced(Program from) {
        Move move = new Move(from, AKKAD, 1).seeded();
        RunningCommand replicator = move.follow();
        move.awaitEqual(replicator);
        assertFails(move.run("--fence"), "has not taken over");
        move.source.cluster().member(0).kill();
        move.target.akkadctl("standby", "promote", "--force").ok();
        move.target.put("order", "paid");
        replicator.awaitOutput("the target was promoted");

        move.source.cluster().start(0);

        assertThat(replicator.awaitExit()).isOne();
        assertThat(replicator.output()).contains("both clusters take writes").doesNotContain("restore");
        assertThat(Hints.run(replicator.output(), directory, "")).contains("Fenced the source");
        assertThat(takesWrites(move.source)).isFalse();
        assertThat(move.target.keys()).containsEntry("order", "paid");
        assertFails(move.run("--abort"), "was promoted and serves");
    }

    @ParameterizedTest
    @EnumSource(names = {"ETCD", "AKKAD"})
    void sourceThatWentOnAfterADrillIsFencedOnlyByForce(Program from) {
        Move move = new Move(from, AKKAD, 1).seeded();
        move.awaitEqual(move.follow());
        move.target.akkadctl("standby", "promote", "--force").ok();
        move.source.put("live", "write");

        assertFails(move.run("--fence"), "writes since then: 0 at the target, 1 at the source");
        assertThat(takesWrites(move.source)).isTrue();
        move.run("--fence", "--force").ok();
        assertThat(takesWrites(move.source)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"ETCD", "AKKAD"})
    void sourceWhoseTargetIsLostUnderTheFenceServesAgain(Program from) {
        Move move = new Move(from, AKKAD, 1).seeded();
        move.killAt(
                "the source is fenced",
                () -> from == ETCD ? hasAlarm(move.source) : mode(move.source) == StandbyMode.FENCED,
                "--cut-over");
        assertFails(move.run("--unfence"), "the target is not lost");
        Move.wipe(move.target);
        assertFails(move.run("--abort"), "lost for good");
        assertFails(move.run("--unfence"), from == ETCD ? "cannot tell whether the target is lost" : "promote");

        move.seeded();
        assertThat(hasAlarm(move.target)).as("the restore drops the fence").isFalse();
        Shell.Result refused = move.cutOver();
        assertFails(refused, "the source stays fenced");
        Hints.run(refused.stderr(), directory, "");

        Tools.akkadctl(move.fronts(), "put", "k", "v").ok();
        assertThat(move.source.keys()).containsKey("k");
    }

    @Test
    void akkadSourceIsUnfencedByTheAdvisedPromotion() {
        Move move = new Move(AKKAD, AKKAD, 1).seeded();
        move.killAt("the source is fenced", () -> mode(move.source) == StandbyMode.FENCED, "--cut-over");
        Move.wipe(move.target);

        Hints.run(move.run("--unfence").stderr(), directory, "");

        assertThat(takesWrites(move.source)).isTrue();
    }

    @Test
    void cutOverThatCannotAbortItselfIsAbortedAsAdvised() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        ClusterMember target = move.target.cluster().member(0);
        AtomicBoolean wasKilled = new AtomicBoolean();
        try (Tripwire relay = new Tripwire(() -> {
            if (hasAlarm(move.source) && !wasKilled.getAndSet(true)) {
                target.kill();
            }
            return false;
        })) {
            Shell.Result failed = Tools.akkadctl(
                    relay.before(move.source.cluster()),
                    "follow",
                    target.endpoint(),
                    "--cut-over",
                    "--max-lag=5s",
                    "--hold-timeout=5s");
            assertFails(failed, "and so did its abort");
            move.target.cluster().start(0);

            assertThat(Hints.run(failed.stderr(), directory, "")).contains("Aborted");
        }
        assertThat(takesWrites(move.source)).isTrue();
    }

    @Test
    void fenceIsRaisedAgainAndWhatTheSourceTookIsReported() {
        Move move = new Move(ETCD, AKKAD, 1, "--bcrypt-cost=4");
        Move.enableAuthentication(move.source);
        move.seeded(ROOT);
        RunningCommand command =
                move.follow("--cut-over", "--max-lag=2s", "--hold-timeout=15s", "--ignore-check=fence", ROOT);
        command.awaitOutput(CutOver.STOP_SOURCE);

        asRoot(move.source, "alarm disarm");
        command.awaitOutput("raised the fence again");
        assertThat(takesWrites(move.source, ROOT)).isFalse();
        asRoot(move.source, "user delete leaver");
        command.awaitOutput("users or roles were changed at the fenced source");
        assertThat(command.stop()).isOne();
        assertThat(command.output()).contains("lacks changes of users or roles");

        asRoot(move.source, "alarm disarm");
        Shell.Result refused = move.run(ROOT);
        assertFails(refused, "both clusters take writes");
        Hints.run(refused.stderr(), directory, "secret");
        assertThat(takesWrites(move.source, ROOT)).isFalse();

        asRoot(move.source, "alarm disarm", "put late write");
        Shell.Result repeated = move.cutOver(ROOT);
        assertFails(repeated, "each may have writes that the other lacks");
        assertThat(takesWrites(move.source, ROOT)).as("the source is ahead").isTrue();
        Hints.run(repeated.stderr(), directory, "secret");
        assertThat(takesWrites(move.source, ROOT)).isFalse();
        assertThat(List.of("source-2.db", "target-1.db"))
                .allSatisfy(file -> assertThat(directory.resolve(file)).isNotEmptyFile());
        assertFails(move.cutOver(ROOT), "the source has taken writes up to revision 2");
    }

    @Test
    void fenceStaysWhileAnyEndpointOfTheTargetServesAndForAnotherClusterNeedsForce() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        move.cutOver().ok();
        String empty = TestCluster.of(AKKAD, 1).endpoints();

        assertFails(
                move.source.akkadctl(
                        "follow", empty + "," + move.target.cluster().endpoints(), "--unfence", "--force"),
                "the target is not lost");
        Shell.Result refused = move.source.akkadctl("follow", empty, "--unfence");
        assertFails(refused, "answers for another cluster");
        assertThat(takesWrites(move.source)).isFalse();

        Move.wipe(move.target);
        assertThat(Hints.run(refused.stderr(), directory, "")).contains("Lifted the fence");
        assertThat(takesWrites(move.source)).isTrue();
    }

    @Test
    void clusterThatWasBumpedTwiceGoesBackToEtcd() {
        Move move = new Move(AKKAD, ETCD, 1);
        for (int bump = 0; bump < 2; bump++) {
            move.source.put("k", "before bump " + bump);
            move.source.restartFrom(Move.snapshot(move.source), "--bump-revision=1000", "--mark-compacted");
        }
        move.source.put("k", "last");

        assertThat(move.seeded().cutOver().ok()).contains("The hashes are equal");
    }
}
