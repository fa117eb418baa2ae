package dev.akkad.sim.pair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.sim.Scenario;
import dev.akkad.sim.Simulation;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Tally;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The scripts of a pair take their cases from the seed, so the one seed of {@code ScenariosTest} is not enough. */
@ExtendWith(Quiet.class)
@Slow
final class PairScriptTest {
    static List<Scenario> scenarios() {
        return Arrays.stream(Scenario.values())
                .filter(scenario -> PairScript.isFixed(scenario.options(1)))
                .toList();
    }

    private static Tally pass(Scenario scenario, long first, long last) {
        Tally tally = new Tally();
        for (long seed = first; seed <= last; seed++) {
            Report report = Simulation.run(scenario.options(seed));
            assertThat(report.findings())
                    .as("--scenario %s --seed %d", scenario.key(), seed)
                    .isEmpty();
            tally.addAll(report.tally().all());
        }
        return tally;
    }

    @Test
    @Tier.Check
    @Group.Simulation
    void theMembersTakeOverInTurn() {
        assertThat(pass(Scenario.PAIR_TURNS, 1, 1).all()).containsKey("snapshots received");
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    @Group.Simulation
    void theOtherCasesPass(Scenario scenario) {
        pass(scenario, 2, 3);
    }

    @Test
    @Group.Simulation
    void aFailoverSurvivesACrashAtEachJournalWrite() {
        assertThat(pass(Scenario.PAIR_CRASH_POINTS, 1, ServiceScripts.CRASH_POINTS)
                        .all())
                .containsKeys("died before a write", "died after a write", "snapshots installed", "log compactions");
    }

    @Test
    @Group.Simulation
    void randomRunsMeetEveryFaultOfAPair() {
        assertThat(pass(Scenario.PAIR, 1, 20).all())
                .containsKeys(
                        "takeovers",
                        "members rejoined",
                        "snapshots installed",
                        "struck: pair",
                        "fault planned-stop",
                        "fault witness-emptied",
                        "forcings without the witness",
                        "witness requests: SLOW",
                        "witness requests: LATE",
                        "witness requests: LOSING_ANSWERS");
    }

    @Test
    @Group.Simulation
    void theSameSeedGivesTheSameRun() {
        Options options = Scenario.PAIR_MEMBERS.options(2);

        assertThat(Simulation.run(options).digest())
                .isEqualTo(Simulation.run(options).digest());
    }
}
