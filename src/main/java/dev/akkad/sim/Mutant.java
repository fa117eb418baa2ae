package dev.akkad.sim;

import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Tally;
import dev.akkad.sim.report.Trace;
import java.util.Arrays;
import java.util.List;

/** The member's code with one deliberate bug. The simulation must detect it, which proves that its checks can fail. */
public record Mutant(Defect defect) {
    /** The mutant of a sweep's self-test: one short run detects it. */
    public static final Mutant CANARY = new Mutant(Defect.READ_LOCAL);

    public static List<Mutant> all() {
        return Arrays.stream(Defect.values()).map(Mutant::new).toList();
    }

    /** Parses a {@link #key()}. */
    public static Mutant named(String key) {
        return new Mutant(Defect.named(key));
    }

    /** The name on the command line. */
    public String key() {
        return defect.key();
    }

    /** The scenario that must detect it. */
    public Scenario scenario() {
        return defect.scenario();
    }

    /**
     * Runs seed after seed of its scenario until one detects it.
     *
     * @return the run that detects it, or the last run if none does
     */
    public Report convict() {
        Report report = run(scenario().options(1), Trace.NONE);
        for (long seed = 2; seed <= Scenario.SEEDS_MAX && !isConvictedBy(report); seed++) {
            report = run(scenario().options(seed), Trace.NONE);
        }
        return report;
    }

    /** A liveness finding counts only for a mutant that stalls clients. */
    public boolean isConvictedBy(Report report) {
        return report.isUnsafe() || defect.breaksLiveness() && report.exitCode() == Findings.Kind.LIVENESS.exitCode();
    }

    Report run(Options options, Trace trace) {
        MutantRunner.Result result = MutantLoader.runner().run(key(), options.seed(), options.overrides(), trace);
        Tally tally = new Tally();
        tally.addAll(result.tally());
        List<Findings.Finding> findings = result.findings().stream()
                .map(finding -> new Findings.Finding(Findings.Kind.valueOf(finding.getKey()), finding.getValue()))
                .toList();
        return new Report(options, result.digest(), result.steps(), result.virtualNanos(), tally, findings);
    }

    @Override
    public String toString() {
        return key();
    }
}
