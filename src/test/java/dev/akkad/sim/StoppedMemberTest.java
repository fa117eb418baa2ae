package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The strict reconfiguration check, half a second after a member has stopped. */
@ExtendWith(Quiet.class)
@Slow
final class StoppedMemberTest {
    private static void play(Consumer<Stage> script) {
        Options options = Scenario.GUARDS.options(1).with(Setting.STRICT, 1);
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            Stage.play(world, script);
            assertThat(world.findings().all()).isEmpty();
        }
    }

    private static Outcome removeAfterStop(Stage stage, SimMember stopped, SimMember removed) {
        stopped.crash();
        stage.pass(Duration.ofMillis(500));
        List<Outcome> answer = stage.send(
                stage.leader(),
                (node, reply) -> node.changeMembers(MemberChange.Kind.REMOVE, removed.id(), List.of(), reply));
        stage.await("the removal is answered", () -> !answer.isEmpty());
        return answer.get(0);
    }

    @Test
    void itMayBeRemovedAlthoughAnotherHasOnlyJustReturned() {
        play(stage -> {
            SimMember returned = stage.followers().get(0);
            SimMember stopped = stage.followers().get(1);
            returned.crash();
            stage.pass(Duration.ofSeconds(5));
            returned.start();
            stage.pass(Duration.ofSeconds(2));

            assertThat(removeAfterStop(stage, stopped, stopped)).isInstanceOf(Outcome.Done.class);
        });
    }

    @Test
    void itDoesNotCountForTheQuorumWhenAnotherIsRemoved() {
        play(stage -> {
            stage.pass(Duration.ofSeconds(5));
            List<SimMember> followers = stage.followers();

            assertThat(removeAfterStop(stage, followers.get(0), followers.get(1)))
                    .isEqualTo(new Outcome.Refused(EtcdError.UNHEALTHY));
        });
    }
}
