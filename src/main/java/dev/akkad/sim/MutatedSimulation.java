package dev.akkad.sim;

import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Trace;
import java.util.List;
import java.util.Map;

/** Runs a simulation with one defect switched on. {@link MutantLoader} loads it with the mutated classes. */
public final class MutatedSimulation implements MutantRunner {
    @Override
    public Result run(String mutant, long seed, Map<String, Long> overrides, Trace trace) {
        Report report = Defect.named(mutant).whileOn(() -> simulate(Options.of(seed, overrides), trace));
        List<Map.Entry<String, String>> findings = report.findings().stream()
                .map(finding -> Map.entry(finding.kind().name(), finding.text()))
                .toList();
        return new Result(
                report.digest(),
                report.steps(),
                report.virtualNanos(),
                report.tally().all(),
                findings);
    }

    /** Akka loads the classes that its configuration names through the thread's context class loader. */
    private static Report simulate(Options options, Trace trace) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(MutatedSimulation.class.getClassLoader());
        try {
            return Simulation.run(options, trace);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }
}
