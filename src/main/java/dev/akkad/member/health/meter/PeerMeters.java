package dev.akkad.member.health.meter;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The other members, by id in hexadecimal. Durations in nanoseconds. */
public final class PeerMeters {
    private static final long FIRST_NANOS = 100_000;

    public final Distributions roundTrips = new Distributions(() -> Distribution.doubling(FIRST_NANOS, 16));

    /** The latest of each. */
    public final Map<String, Long> lastRoundTrips = new ConcurrentHashMap<>();
    /** Probes that were not answered in time. */
    public final Counts sendFailures = new Counts();

    /** Payloads that could not be decoded. */
    public final Counts receiveFailures = new Counts();

    public final Counts disconnects = new Counts();

    public final Drops drops = new Drops();

    public final SnapshotMeters sentSnapshots = new SnapshotMeters();
    public final SnapshotMeters receivedSnapshots = new SnapshotMeters();

    /** What has arrived of the snapshot that is being received; 0 = none is. */
    public final AtomicLong incomingSnapshotBytes = new AtomicLong();

    private final Map<String, Boolean> active = new ConcurrentHashMap<>();
    private volatile Supplier<Map<Long, Long>> sentBytes = Map::of;
    private volatile Supplier<Map<Long, Long>> receivedBytes = Map::of;
    private volatile LongSupplier otherClusters = () -> 0;

    /** Snapshots to or from each member. */
    public static final class SnapshotMeters {
        public final Counts successes = new Counts();
        public final Counts failures = new Counts();
        /** The number in progress, as a gauge. */
        public final Counts inFlight = new Counts();

        public final Distributions durations = new Distributions(() -> Distribution.doubling(100_000_000, 10));
    }

    /** Sets the sources of the transport's counters. */
    public void traffic(
            Supplier<Map<Long, Long>> sent, Supplier<Map<Long, Long>> received, LongSupplier fromOtherClusters) {
        sentBytes = sent;
        receivedBytes = received;
        otherClusters = fromOtherClusters;
    }

    /** Messages that came from members of other clusters. */
    public long otherClusters() {
        return otherClusters.getAsLong();
    }

    public Map<String, Long> sentBytes() {
        return named(sentBytes.get());
    }

    public Map<String, Long> receivedBytes() {
        return named(receivedBytes.get());
    }

    /** Records whether a peer answers probes. */
    public void active(String peer, boolean isActive) {
        Boolean before = active.put(peer, isActive);
        disconnects.of(peer).add(!isActive && Boolean.TRUE.equals(before) ? 1 : 0);
        // Create the series at 0: a rate needs a value before the first failure.
        sendFailures.of(peer);
        receiveFailures.of(peer);
    }

    /** Drops a removed member from {@link #active()}. */
    public void forget(String peer) {
        active.remove(peer);
        lastRoundTrips.remove(peer);
    }

    /** The known peers, and whether each answers probes. */
    public Map<String, Boolean> active() {
        return new TreeMap<>(active);
    }

    private static Map<String, Long> named(Map<Long, Long> byId) {
        Map<String, Long> byName = new TreeMap<>();
        byId.forEach((id, bytes) -> byName.put(Long.toHexString(id), bytes));
        return byName;
    }
}
