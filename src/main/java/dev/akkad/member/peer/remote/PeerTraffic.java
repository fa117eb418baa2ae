package dev.akkad.member.peer.remote;

import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.runtime.time.Clock;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counters of the peer transport since its start. Thread-safe; readers see recent values. */
public final class PeerTraffic {
    private final Map<Long, LongAdder> sentBytes = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> receivedBytes = new ConcurrentHashMap<>();
    private final LongAdder otherClusters = new LongAdder();
    private final Drops drops;
    private final Clock clock;

    public PeerTraffic(Drops drops, Clock clock) {
        this.drops = drops;
        this.clock = clock;
    }

    /** Payload bytes sent by member id; some may have been lost later. */
    public SortedMap<Long, Long> sentBytes() {
        return sums(sentBytes);
    }

    /** Payload bytes received by member id. */
    public SortedMap<Long, Long> receivedBytes() {
        return sums(receivedBytes);
    }

    /** Frames and connections that came from another cluster. */
    public long otherClusters() {
        return otherClusters.sum();
    }

    public Drops drops() {
        return drops;
    }

    public void sent(long to, int bytes) {
        sentBytes.computeIfAbsent(to, id -> new LongAdder()).add(bytes);
    }

    public void received(long from, int bytes) {
        receivedBytes.computeIfAbsent(from, id -> new LongAdder()).add(bytes);
    }

    public void otherCluster() {
        otherClusters.increment();
    }

    public void dropped(Drops.Reason reason, long peer, long payloads) {
        drops.add(reason, peer, payloads, clock.monotonicMillis());
    }

    private static SortedMap<Long, Long> sums(Map<Long, LongAdder> adders) {
        SortedMap<Long, Long> sums = new TreeMap<>();
        adders.forEach((id, adder) -> sums.put(id, adder.sum()));
        return sums;
    }
}
