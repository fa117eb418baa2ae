package dev.akkad.base;

import java.util.Map;
import java.util.TreeMap;

/**
 * A union of half-open key intervals. Intervals that touch or overlap are merged, so each query is one lookup. Not
 * thread-safe while it is being changed.
 */
public final class KeyUnion {
    /** The intervals are disjoint. */
    private final TreeMap<Bytes, Bytes> endOfStart = new TreeMap<>();

    /** Adds [from, to); an empty interval adds nothing. */
    public void add(Bytes from, Bytes to) {
        if (from.compareTo(to) >= 0) {
            return;
        }
        Bytes start = from;
        Bytes end = to;
        // Work backwards from the new end, absorbing every interval that touches the new one.
        Map.Entry<Bytes, Bytes> before = endOfStart.floorEntry(end);
        while (before != null && start.compareTo(before.getValue()) <= 0) {
            start = start.compareTo(before.getKey()) < 0 ? start : before.getKey();
            end = end.compareTo(before.getValue()) <= 0 ? before.getValue() : end;
            endOfStart.remove(before.getKey());
            before = endOfStart.floorEntry(end);
        }
        endOfStart.put(start, end);
    }

    public void addAll(KeyUnion other) {
        other.endOfStart.forEach(this::add);
    }

    public boolean contains(Bytes key) {
        Map.Entry<Bytes, Bytes> interval = endOfStart.floorEntry(key);
        return interval != null && key.compareTo(interval.getValue()) < 0;
    }
}
