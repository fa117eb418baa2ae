package dev.akkad.member.health.meter;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The watchers of this member's clients. Durations in nanoseconds. */
public final class WatchMeters {
    /**
     * The memory of one watch hub, and its work since it was created.
     *
     * @param retainedBytes keys and values of the recent revisions, previous ones included
     * @param missedRevisions what the joins that needed previous values had missed
     * @param walkedRevisions what was looked at to load those
     */
    public record HubLoad(long retainedBytes, long joins, long missedRevisions, long walkedRevisions) {}

    /** Open watch streams. */
    public final LongAdder sessions = new LongAdder();

    private static final long FIRST_NANOS = 1_000_000;
    private static final int BUCKETS = 14;

    /** Gauges: watchers, those of them that are catching up, and events queued for clients. */
    public final LongAdder watchers = new LongAdder();

    public final LongAdder slowWatchers = new LongAdder();
    public final LongAdder pendingEvents = new LongAdder();

    public final LongAdder sentEvents = new LongAdder();

    /** For responses with events: the time from the session's hand-over until the write to the client's stream. */
    public final Distribution eventSends = sends();

    /** The same, by the number of events in the response. */
    public final Distribution sendsPerEvent = sends();

    /** Watches created, cancelled or refused. */
    public final Distribution controlSends = sends();

    public final Distribution progressSends = sends();

    private volatile Supplier<HubLoad> hub = () -> new HubLoad(0, 0, 0, 0);

    /** Reads the current hub. Only safe for a host that runs all actors on the calling thread. */
    public HubLoad hubLoad() {
        return hub.get();
    }

    public void bindHub(Supplier<HubLoad> current) {
        hub = current;
    }

    private static Distribution sends() {
        return Distribution.doubling(FIRST_NANOS, BUCKETS);
    }
}
