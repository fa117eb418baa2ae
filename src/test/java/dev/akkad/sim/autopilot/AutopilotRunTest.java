package dev.akkad.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.sim.Rotation;
import dev.akkad.sim.Scenario;
import dev.akkad.sim.Simulation;
import dev.akkad.sim.options.DataLoss;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Tally;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code akkad sim --scenario autopilot --seeds 1..2000} is the long form. */
@ExtendWith(Quiet.class)
@Slow
final class AutopilotRunTest {
    static List<DataLoss> losses() {
        return Rotation.choose(1, List.of(DataLoss.values()));
    }

    @ParameterizedTest
    @MethodSource("losses")
    @Tier.Check
    @Group.Simulation
    void aClusterHealsUnlessAllMembersDiffer(DataLoss loss) {
        Tally tally = new Tally();
        for (long seed = 1; seed <= Tier.size(1, 4); seed++) {
            Options options = options(loss, seed).with(Setting.MEMBERS, seed % 2 == 1 ? 3 : 5);

            Report report = Simulation.run(options);

            assertThat(report.findings()).as(options.commandLine()).isEmpty();
            tally.addAll(report.tally().all());
        }
        assertThat(tally.of(loss == DataLoss.ALL_VALUES ? "refused: CORRUPT" : "clusters healed"))
                .isPositive();
    }

    @Test
    @Group.Simulation
    void aRebuildRunsTheSameAgain() {
        Options options = options(DataLoss.JOURNAL, 1);

        Report report = Simulation.run(options);

        assertThat(report.tally().of("autopilot: SET_ASIDE")).isPositive();
        assertThat(Simulation.run(options)).usingRecursiveComparison().isEqualTo(report);
    }

    private static Options options(DataLoss loss, long seed) {
        return Scenario.AUTOPILOT.options(seed).with(Setting.AUTOPILOT, loss.ordinal() + 1L);
    }
}
