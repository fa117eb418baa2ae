package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** akkad passes every scenario: etcd's former bugs, and the classics of consensus. */
@ExtendWith(Quiet.class)
@Slow
final class ScenariosTest {
    static List<Scenario> scenarios() {
        return Rotation.choose(2, List.of(Scenario.values()));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    @Tier.Check
    @Group.Simulation
    void akkadPasses(Scenario scenario) {
        Options options = scenario.options(1);

        assertThat(Simulation.run(options).findings()).as(options.commandLine()).isEmpty();
    }

    @Test
    @Group.Simulation
    void aDayWithoutAFollowerChangesNoRevision() {
        Options options = Scenario.IDLE_STANDBY.options(1).with(Setting.SECONDS, 86_400);

        assertThat(Simulation.run(options).findings()).isEmpty();
    }
}
