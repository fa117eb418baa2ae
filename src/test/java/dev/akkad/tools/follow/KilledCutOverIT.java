package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static dev.akkad.tools.follow.FollowIT.assertFails;
import static dev.akkad.tools.follow.Move.hasAlarm;
import static dev.akkad.tools.follow.Move.mode;
import static dev.akkad.tools.follow.Move.takesWrites;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.backup.Subject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real command gets {@code kill -9} after each of its changes, with three members on each side and clients. */
@Group.CutOver
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@AsProcesses
@SharesTheMachine
final class KilledCutOverIT {
    @ParameterizedTest
    @CsvSource({"ETCD,AKKAD", "AKKAD,AKKAD", "AKKAD,ETCD"})
    void neverTwoClustersServeAndNoWriteIsLost(Program from, Program to) throws Exception {
        Move move = new Move(from, to, 3).seeded();
        BooleanSupplier isFenced = () -> from == ETCD ? hasAlarm(move.source) : mode(move.source) == StandbyMode.FENCED;
        try (Clients clients = new Clients(move, 600)) {
            if (to == AKKAD) {
                killAt(move, clients, "the target is held", () -> mode(move.target) == StandbyMode.HELD);
                assertThat(List.of(takesWrites(move.source), takesWrites(move.target)))
                        .containsExactly(true, false);
                assertThat(move.run("--abort").ok()).contains("Aborted");
            }

            killAt(move, clients, "the source is fenced", isFenced);
            assertThat(takesWrites(move.source)).isFalse();
            if (from == AKKAD) {
                assertFails(move.source.akkadctl("standby", "promote", "--force"), "whose target may serve");
            }
            if (to == AKKAD) {
                move.killAt("the attempt is defeated", () -> mode(move.target) == StandbyMode.ABORTING, "--abort");
                assertThat(List.of(takesWrites(move.source), takesWrites(move.target)))
                        .containsOnly(false);
                move.killAt("the fence is lifted", () -> !isFenced.getAsBoolean(), "--abort");
                assertThat(mode(move.target)).as("clients still wait").isEqualTo(StandbyMode.ABORTING);
            }
            assertThat(move.run("--abort").ok()).contains("Aborted");
            assertThat(takesWrites(move.source)).isTrue();

            Subject decider = to == AKKAD ? move.target : move.source;
            StandbyMode decided = to == AKKAD ? StandbyMode.SERVING : StandbyMode.STANDBY;
            killAt(move, clients, "it is decided", () -> mode(decider) == decided);
            assertThat(List.of(takesWrites(move.source), takesWrites(move.target)))
                    .containsExactly(false, true);
            assertThat(move.cutOver().ok()).contains("The cut-over is complete");
            assertFails(move.run("--abort"), "too late");
            clients.assertUndisturbed();
            assertThat(clients.failures()).noneMatch(failure -> failure.contains("corrupt cluster"));
        }
    }

    /** Without a replicator, which would abort it. Afterwards both leaders die too. */
    private static void killAt(Move move, Clients clients, String state, BooleanSupplier isReached) {
        RunningCommand replicator = move.follow();
        clients.awaitWrites();
        replicator.stop();
        move.killAt(state, isReached, "--cut-over");
        for (TestCluster cluster : List.of(move.source.cluster(), move.target.cluster())) {
            int leader = cluster.leader();
            cluster.member(leader).kill();
            cluster.start(leader);
        }
    }
}
