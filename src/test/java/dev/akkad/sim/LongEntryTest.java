package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Who leads while state machines are busy for several request time-outs, and clients go on writing. */
@ExtendWith(Quiet.class)
@Slow
final class LongEntryTest {
    private static final Duration ENTRY = Duration.ofSeconds(30);

    private static void play(Consumer<Stage> script) {
        Options options = Scenario.GUARDS.options(1);
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            Stage.play(world, script);
            assertThat(world.findings().all()).isEmpty();
        }
    }

    private static void write(Stage stage, SimMember member, Duration time) {
        for (int i = 0; i < time.toSeconds(); i++) {
            stage.send(member, new Question.Submit(Stage.put("k", 1, 0)));
            stage.pass(Duration.ofSeconds(1));
        }
    }

    private static long term(SimMember member) {
        return member.node().status().raft().term();
    }

    @Test
    void theLeaderStaysIfAllAreBusyAlthoughItIsTheLastToFinish() {
        play(stage -> {
            SimMember leader = stage.leader();
            long term = term(leader);
            stage.followers().forEach(follower -> follower.keepBusy(ENTRY.toNanos()));
            leader.keepBusy(ENTRY.plusSeconds(15).toNanos());

            write(stage, leader, ENTRY.multipliedBy(2));

            assertThat(term(leader)).isEqualTo(term);
        });
    }

    @Test
    void aBusyLeaderYieldsToAVoterThatIsNot() {
        play(stage -> {
            SimMember leader = stage.leader();
            SimMember idle = stage.followers().get(1);
            long term = term(leader);
            leader.keepBusy(ENTRY.toNanos());
            stage.followers().get(0).keepBusy(ENTRY.toNanos());

            write(stage, idle, ENTRY);

            assertThat(stage.leader()).isEqualTo(idle);
            assertThat(term(idle)).isEqualTo(term + 1);
        });
    }

    @Test
    void aLeaderThatNeverFinishesYieldsAfterTheOthersHave() {
        play(stage -> {
            SimMember leader = stage.leader();
            stage.followers().forEach(follower -> follower.keepBusy(ENTRY.toNanos()));
            leader.keepBusy(ENTRY.multipliedBy(4).toNanos());

            write(stage, stage.followers().get(0), ENTRY.multipliedBy(3));

            assertThat(stage.leader()).isNotEqualTo(leader);
        });
    }
}
