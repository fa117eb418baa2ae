package dev.akkad.member.health.meter;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** A counter for each of a few labels, created at 0 on first use. */
public final class Counts {
    private final Map<String, LongAdder> byLabel = new ConcurrentHashMap<>();

    public LongAdder of(String label) {
        LongAdder known = byLabel.get(label);
        return known != null ? known : byLabel.computeIfAbsent(label, absent -> new LongAdder());
    }

    /** The counts of all labels used so far, sorted by label. */
    public Map<String, Long> all() {
        Map<String, Long> sums = new TreeMap<>();
        byLabel.forEach((label, count) -> sums.put(label, count.sum()));
        return sums;
    }
}
