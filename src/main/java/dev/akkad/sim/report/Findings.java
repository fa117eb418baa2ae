package dev.akkad.sim.report;

import java.util.ArrayList;
import java.util.List;

/** The violations found in one run. */
public final class Findings {
    /** In order of severity; each has its own exit code. */
    public enum Kind {
        /** A guarantee was violated: data was lost, stale, duplicated or invented. */
        SAFETY(1),
        /** No response was wrong, but required progress did not happen. */
        LIVENESS(2),
        /** Too little happened to have tested anything. */
        NOT_COVERED(3),
        /** The simulation itself is broken. */
        INTERNAL(4);

        private final int exitCode;

        Kind(int exitCode) {
            this.exitCode = exitCode;
        }

        public int exitCode() {
            return exitCode;
        }
    }

    /** One violation. */
    public record Finding(Kind kind, String text) {
        @Override
        public String toString() {
            return kind + ": " + text;
        }
    }

    private static final int KEPT_MAX = 50;
    private static final int TEXT_MAX = 2000;

    private final List<Finding> all = new ArrayList<>();

    public void add(Kind kind, String text) {
        if (all.size() < KEPT_MAX) {
            all.add(new Finding(kind, text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + " …" : text));
        }
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public List<Finding> all() {
        return List.copyOf(all);
    }
}
