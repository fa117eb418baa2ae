package dev.akkad.sim.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.sim.Scenario;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A lease whose revocation follows a fence in the log, and so is refused. */
@ExtendWith(Quiet.class)
@Slow
final class FencedLeaseTest {
    @Test
    void aKeepAliveThatWaitsForTheRevocationIsRefused() {
        Options options = Scenario.GUARDS.options(1);
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            Stage.play(world, FencedLeaseTest::renewTooLate);
            assertThat(world.findings().all()).isEmpty();
        }
    }

    private static void renewTooLate(Stage stage) {
        SimMember leader = stage.leader();
        stage.ask(leader, new Request.LeaseGrant(1, 1));
        stage.pass(Duration.ofMillis(100)); // so that it runs out between two checks
        stage.response(stage.send(leader, (node, reply) -> node.keepAlive(1, reply)));
        leader.keepBusy(Duration.ofSeconds(2).toNanos());
        stage.ask(stage.followers().get(0), new StandbyRequest.Transition(0, Mode.FENCED, 1, 2, 0));
        stage.pass(Duration.ofMillis(1100));

        List<Outcome> answer = stage.send(leader, (node, reply) -> node.keepAlive(1, reply));
        stage.await("the keep-alive is answered", () -> !answer.isEmpty());

        assertThat(answer).containsExactly(new Outcome.Refused(EtcdError.CUTTING_OVER));
    }
}
