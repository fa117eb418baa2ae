package dev.akkad.sim;

import dev.akkad.base.Defect;
import java.util.List;

/**
 * What came of a run.
 *
 * @param digest of everything that happened: the same for the same options and program, on any machine
 * @param virtualNanos how long it was, in its own time
 */
public record Report(
        Options options, String digest, long steps, long virtualNanos, Tally tally, List<Findings.Finding> findings) {
    /** The worst of what is wrong, 0 = nothing. */
    public int exitCode() {
        return findings.stream()
                .mapToInt(finding -> finding.kind().exitCode())
                .min()
                .orElse(0);
    }

    /** Whether it shows the harm that a defect does: a lack of progress convicts only one that stalls. */
    public boolean convicts(Defect defect) {
        return isUnsafe() || defect.stalls() && exitCode() == Findings.Kind.LIVENESS.exitCode();
    }

    /** Whether a promise was broken, whatever else is wrong. */
    public boolean isUnsafe() {
        return findings.stream().anyMatch(finding -> finding.kind() == Findings.Kind.SAFETY);
    }
}
