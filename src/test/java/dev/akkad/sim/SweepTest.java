package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Trace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Quiet.class)
@Slow
final class SweepTest {
    @Test
    @Group.Simulation
    void aShortSweepIsSound() throws InterruptedException {
        List<Report> failed = new ArrayList<>();
        Sweep sweep = new Sweep(101, 112, seed -> Options.of(seed).with(Setting.SECONDS, 20), null, report -> {
            if (!report.findings().isEmpty()) {
                failed.add(report);
            }
        });

        sweep.run(2);

        assertThat(failed)
                .extracting(report -> report.options().commandLine() + report.findings())
                .isEmpty();
        assertThat(sweep.tally().of("hashes compared")).isPositive();
    }

    @Test
    @Group.Simulation
    void aFailingRunIsShrunk() {
        Report failing = Mutant.CANARY.convict();

        Options smallest =
                Shrinker.shrink(failing.options(), failing.findings().get(0).kind(), Mutant.CANARY);

        assertThat(smallest.of(Setting.SECONDS)).isLessThan(failing.options().of(Setting.SECONDS));
        assertThat(Simulation.run(smallest, Trace.NONE, Mutant.CANARY).findings())
                .isNotEmpty();
    }
}
