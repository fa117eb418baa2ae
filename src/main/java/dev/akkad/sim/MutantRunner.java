package dev.akkad.sim;

import dev.akkad.sim.report.Trace;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The call from the shipped classes into those of {@link MutantLoader}. It names only types that both share. */
public interface MutantRunner {
    /**
     * A {@code Report} without its options.
     *
     * @param findings the name of each one's kind, and its text
     */
    record Result(
            String digest,
            long steps,
            long virtualNanos,
            SortedMap<String, Long> tally,
            List<Map.Entry<String, String>> findings) {}

    Result run(String mutant, long seed, Map<String, Long> overrides, Trace trace);
}
