package dev.akkad.sim.report;

import dev.akkad.sim.options.Options;
import java.util.List;

/**
 * The result of a run.
 *
 * @param digest a hash of everything that happened: equal for the same options and build, on any machine
 * @param virtualNanos the run's length in virtual time
 */
public record Report(
        Options options, String digest, long steps, long virtualNanos, Tally tally, List<Findings.Finding> findings) {
    /** The exit code of the most severe finding; 0 if there is none. */
    public int exitCode() {
        return findings.stream()
                .mapToInt(finding -> finding.kind().exitCode())
                .min()
                .orElse(0);
    }

    /** Whether there is a safety finding. */
    public boolean isUnsafe() {
        return findings.stream().anyMatch(finding -> finding.kind() == Findings.Kind.SAFETY);
    }
}
