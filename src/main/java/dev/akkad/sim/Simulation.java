package dev.akkad.sim;

import dev.akkad.sim.autopilot.AutopilotRun;
import dev.akkad.sim.judge.Judge;
import dev.akkad.sim.judge.Recovery;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.pair.PairScript;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.world.World;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs one seed from start to finish on the calling thread. */
public final class Simulation {
    private static final long WRITES_MIN = 10;

    private final Options options;
    private final Trace trace;

    private Simulation(Options options, Trace trace) {
        this.options = options;
        this.trace = trace;
    }

    public static Report run(Options options) {
        return run(options, Trace.NONE);
    }

    public static Report run(Options options, Trace trace) {
        return new Simulation(options, trace).run();
    }

    /** @param mutant the mutant that all members run; null for the shipped classes */
    public static Report run(Options options, Trace trace, @Nullable Mutant mutant) {
        return mutant == null ? run(options, trace) : mutant.run(options, trace);
    }

    private Report run() {
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, trace)) {
            if (world.hasAutopilot()) {
                new AutopilotRun(world).run();
            } else if (options.of(Setting.PAIR) != 0) {
                PairScript.play(world);
            } else if (options.of(Setting.SCRIPT) == 0) {
                runWithFaults(world);
            } else {
                Script.play(world);
            }
            world.showLeases();
            return new Report(
                    options,
                    world.loop().digest().toString(),
                    world.loop().steps(),
                    world.loop().nowNanos(),
                    world.tally(),
                    world.findings().all());
        }
    }

    private void runWithFaults(World world) {
        world.start();
        long end = TimeUnit.SECONDS.toNanos(options.of(Setting.SECONDS));
        world.loop().run(end, () -> !world.findings().isEmpty());
        if (world.findings().isEmpty()) {
            new Recovery(world).run();
        }
        new Judge(world).judge();
        coverage(world);
    }

    /** A run with almost no writes has tested nothing. */
    private void coverage(World world) {
        if (world.findings().isEmpty() && world.tally().of("writes answered") < WRITES_MIN) {
            world.findings()
                    .add(
                            Findings.Kind.NOT_COVERED,
                            "only %d writes were answered"
                                    .formatted(world.tally().of("writes answered")));
        }
    }
}
