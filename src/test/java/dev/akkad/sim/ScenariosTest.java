package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** akkad passes every scenario: etcd's former bugs, and the classics of consensus. */
@ExtendWith(Quiet.class)
@Slow
final class ScenariosTest {
    @ParameterizedTest
    @EnumSource
    void akkadPasses(Scenario scenario) {
        Options options = scenario.options(1);

        assertThat(Simulation.run(options).findings()).as(options.commandLine()).isEmpty();
    }
}
