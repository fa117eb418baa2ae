package dev.akkad.member.remote;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counters of the peer transport since its start. Thread-safe; readers see recent values. */
public final class PeerTraffic {
    private final Map<Long, LongAdder> sentBytes = new ConcurrentHashMap<>();
    private final Map<Long, LongAdder> receivedBytes = new ConcurrentHashMap<>();
    private final LongAdder foreignFrames = new LongAdder();
    private final LongAdder otherClusters = new LongAdder();
    private final LongAdder unsentPayloads = new LongAdder();
    private final LongAdder unreceivedPayloads = new LongAdder();

    /** Payload bytes sent by member id; some may have been lost later. */
    public SortedMap<Long, Long> sentBytes() {
        return sums(sentBytes);
    }

    /** Payload bytes received by member id. */
    public SortedMap<Long, Long> receivedBytes() {
        return sums(receivedBytes);
    }

    /** Frames dropped because they were for another cluster or member, or came from a removed member. */
    public long foreignFrames() {
        return foreignFrames.sum();
    }

    /** Those of the {@link #foreignFrames} that came from another cluster. */
    public long otherClusters() {
        return otherClusters.sum();
    }

    /** Payloads dropped before sending: no known address, too large, or too much waiting. */
    public long unsentPayloads() {
        return unsentPayloads.sum();
    }

    /** Payloads dropped on arrival: pieces missing, no memory to reassemble them, or no receiver yet. */
    public long unreceivedPayloads() {
        return unreceivedPayloads.sum();
    }

    public void sent(long to, int bytes) {
        sentBytes.computeIfAbsent(to, id -> new LongAdder()).add(bytes);
    }

    public void received(long from, int bytes) {
        receivedBytes.computeIfAbsent(from, id -> new LongAdder()).add(bytes);
    }

    public void foreign() {
        foreignFrames.increment();
    }

    public void otherCluster() {
        otherClusters.increment();
    }

    public void unsent(long payloads) {
        unsentPayloads.add(payloads);
    }

    public void unreceived(long payloads) {
        unreceivedPayloads.add(payloads);
    }

    private static SortedMap<Long, Long> sums(Map<Long, LongAdder> adders) {
        SortedMap<Long, Long> sums = new TreeMap<>();
        adders.forEach((id, adder) -> sums.put(id, adder.sum()));
        return sums;
    }
}
