package dev.akkad.member.peer.state;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How far away the peers are, by the round trips of their pings. Distances decide only the speed, and never what is
 * safe. Thread-safe.
 *
 * <p>A distance is the shortest round trip of the last half minute, because a busy member or link delays most pings
 * but hardly all. It is 0 while it is unknown.
 */
public final class Distances {
    private static final int SAMPLES_MAX = 30;

    /** The first pings of a process are slow. */
    private static final int SAMPLES_MIN = 5;

    /** Below this, a round trip costs less than the messages that would save it. */
    private static final long DISTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A smaller gain is not worth a change of leader. */
    private static final long GAIN_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(5);

    private final Map<Long, Deque<Long>> samples = new HashMap<>();
    private final Map<Long, Long> peersMajorityNanos = new HashMap<>();
    private volatile long majorityNanos;

    public synchronized void measured(long peer, long roundTripNanos) {
        Deque<Long> recent = samples.computeIfAbsent(peer, _ -> new ArrayDeque<>());
        recent.add(Math.max(1, roundTripNanos));
        if (recent.size() > SAMPLES_MAX) {
            recent.remove();
        }
    }

    /** A peer says how far it is from its own nearest majority. */
    public synchronized void told(long peer, long majorityMicros) {
        peersMajorityNanos.put(peer, TimeUnit.MICROSECONDS.toNanos(majorityMicros));
    }

    /** Forgets removed members. */
    public synchronized void keepOnly(Collection<Long> peers) {
        samples.keySet().retainAll(peers);
        peersMajorityNanos.keySet().retainAll(peers);
    }

    public synchronized long nanosTo(long peer) {
        Deque<Long> recent = samples.get(peer);
        return recent == null || recent.size() < SAMPLES_MIN ? 0 : Collections.min(recent);
    }

    /**
     * Finds this member's nearest majority. Call once a second.
     *
     * @param voters the other voters that are connected
     * @param needed how many of them make a majority with this member
     */
    public synchronized void findMajority(Collection<Long> voters, int needed) {
        long[] nearestFirst = voters.stream()
                .mapToLong(this::nanosTo)
                .filter(nanos -> nanos > 0)
                .sorted()
                .toArray();
        majorityNanos = needed > 0 && needed <= nearestFirst.length ? nearestFirst[needed - 1] : 0;
    }

    /** The round trip that a commit takes while this member leads. */
    public long majorityNanos() {
        return majorityNanos;
    }

    /** The same for a ping, where 0 must mean only that it is unknown. */
    public long majorityMicros() {
        return Math.ceilDiv(majorityNanos, TimeUnit.MICROSECONDS.toNanos(1));
    }

    /** Whether it pays to save a round trip to the majority. */
    public boolean isMajorityDistant() {
        return majorityNanos >= DISTANT_NANOS;
    }

    /** Whether the members are so far apart that it may matter which of them leads. */
    public synchronized boolean mayMoveLeader() {
        return samples.keySet().stream().anyMatch(peer -> nanosTo(peer) >= GAIN_NANOS_MIN);
    }

    /** Whether {@code peer} would commit in at most half of this member's time. Equal distances thus move no leader. */
    public synchronized boolean isMuchNearerToMajority(long peer) {
        return isMuchNearer(peer, majorityNanos);
    }

    /** Whether {@code other}, as the leader, would find that of {@code peer}. */
    synchronized boolean isMuchNearerToMajority(long peer, long other) {
        return isMuchNearer(peer, peersMajorityNanos.getOrDefault(other, 0L));
    }

    private boolean isMuchNearer(long peer, long thanNanos) {
        long theirs = peersMajorityNanos.getOrDefault(peer, 0L);
        return theirs > 0 && 2 * theirs <= thanNanos && thanNanos - theirs >= GAIN_NANOS_MIN;
    }
}
