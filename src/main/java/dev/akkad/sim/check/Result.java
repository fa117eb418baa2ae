package dev.akkad.sim.check;

import java.util.List;

/** The response that a client received. */
public sealed interface Result {
    /** The store revision of the answer's header. */
    long revision();

    /** @param versions in key order */
    record Found(long revision, List<Version> versions) implements Result {
        @Override
        public String toString() {
            return "found " + Prose.list(versions) + " at revision " + revision;
        }
    }

    /**
     * @param succeeded the guards held
     * @param changed a revision was made: at least one put, or a delete of something
     */
    record Wrote(long revision, boolean succeeded, boolean changed) implements Result {
        @Override
        public String toString() {
            if (!succeeded) {
                return "failed its condition at revision " + revision;
            }
            return (changed ? "made revision " : "changed nothing at revision ") + revision;
        }
    }

    /** One key as a read shows it. */
    record Version(String key, String value, long createRevision, long modRevision, long version) {
        @Override
        public String toString() {
            return "%s = %s (version %s, created at %s, changed at %s)"
                    .formatted(key, value, version, createRevision, modRevision);
        }
    }
}
