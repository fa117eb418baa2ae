package dev.akkad.sim.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The responses that one watch received, on keys in [from, to), from its creation to its end.
 *
 * @param startRevision the first revision wanted; for "from now on" the revision after the one it was created at
 * @param previous each event carries the previous version
 */
public record WatchRecord(
        String name, String from, String to, long startRevision, boolean previous, List<Delivery> deliveries) {
    /**
     * One response.
     *
     * @param revision of the header
     * @param fragment the next delivery belongs to it
     * @param events none = a progress notification
     */
    public record Delivery(long revision, boolean fragment, List<Seen> events) {}

    /**
     * One event.
     *
     * @param value null = a delete
     * @param createRevision 0 for a delete,
     * @param version 0 for a delete
     * @param before value of the previous version, null if there was none or it was not asked for
     */
    public record Seen(
            String key,
            @Nullable String value,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String before) {
        @Override
        public String toString() {
            String change = value == null
                    ? "the delete of " + key
                    : "the put of %s = %s (version %s, created at %s)".formatted(key, value, version, createRevision);
            return change + " at revision " + modRevision + (before == null ? "" : ", which replaced " + before);
        }
    }
}
