package dev.akkad.member.health.meter;

import dev.akkad.base.LogThrottle;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Counts the messages between members that are dropped, and logs each reason at most once in a period. Thread-safe. */
public final class Drops {
    static final long LOG_PERIOD_MILLIS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(Drops.class);

    /** Those that come with every restart of a peer are no warnings. */
    public enum Reason {
        TOO_LARGE(Level.WARN, "the receiver has too small a heap for it"),
        QUEUE_FULL(Level.WARN, "the sending buffer is full (overloaded network)"),
        UNREACHABLE(Level.INFO, "the peer cannot be reached"),
        CONNECTION_LOST(Level.INFO, "the connection ended before it was sent"),
        INCOMPLETE(Level.INFO, "only a part of it arrived"),
        NOT_STARTED(Level.INFO, "this member does not receive yet"),
        MISADDRESSED(Level.INFO, "it is for another member or cluster, or from a removed member"),
        MALFORMED(Level.WARN, "it cannot be decoded or handled"),
        OTHER_SNAPSHOT(Level.INFO, "the peer is not known to be restored from the same snapshot"),
        OTHER_HISTORY(
                Level.ERROR,
                "the peer has the data of another founding or restore; find out with akkadctl status which"
                        + " members have the right data, and stop the others"),
        OLD_RELEASE(
                Level.ERROR,
                "the peer runs a release before 0.3.0, which this one refuses; take every member to 0.3.0 first, or"
                        + " stop all members and start them on this release"),
        LOG_FULL(Level.WARN, "the log in memory is full, because the store is behind"),
        REPLICA_FULL(Level.WARN, "this replica's disk is full; it catches up when there is space"),
        LEADER_TRANSFER(Level.WARN, "too many proposals wait for the end of a leadership transfer");

        private final Level level;
        private final String text;

        Reason(Level level, String text) {
            this.level = level;
            this.text = text;
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Reason, Long> counts = new EnumMap<>(Reason.class);
    private final LogThrottle lines = new LogThrottle(1, LOG_PERIOD_MILLIS);

    /** @param peer the sender or the receiver */
    public void add(Reason reason, long peer, long messages, long nowMillis) {
        if (messages > 0 && count(reason, messages, nowMillis)) {
            LOG.atLevel(reason.level)
                    .addKeyValue("remote-peer-id", Long.toHexString(peer))
                    .addKeyValue("reason", reason.label())
                    .addKeyValue("total", count(reason))
                    .log("dropped a peer message: " + reason.text);
        }
    }

    /** @return whether a log line is due */
    private synchronized boolean count(Reason reason, long messages, long nowMillis) {
        counts.merge(reason, messages, Long::sum);
        return lines.admits(reason, nowMillis);
    }

    public synchronized long count(Reason reason) {
        return counts.getOrDefault(reason, 0L);
    }

    /** The count of every reason, by its label. */
    public Map<String, Long> all() {
        Map<String, Long> all = new TreeMap<>();
        for (Reason reason : Reason.values()) {
            all.put(reason.label(), count(reason));
        }
        return all;
    }
}
