package dev.akkad.base;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A union of half-open key intervals. Intervals that touch or overlap are merged, so [a,c) and [c,e) together cover
 * [b,d), and each query is one lookup. An end of null means no upper bound. Not thread-safe while it is being changed.
 */
public final class KeyUnion {
    /** Disjoint intervals. */
    private final TreeMap<Bytes, @Nullable Bytes> endOfStart = new TreeMap<>();

    /** Adds [from, to); an empty interval adds nothing. */
    public void add(Bytes from, @Nullable Bytes to) {
        if (!isBelow(from, to)) {
            return;
        }
        Bytes start = from;
        Bytes end = to;
        // Work backwards from the new end, absorbing every interval that touches the new one.
        Map.Entry<Bytes, @Nullable Bytes> before = lastUpTo(end);
        while (before != null && isAtMost(start, before.getValue())) {
            start = isBelow(start, before.getKey()) ? start : before.getKey();
            end = isAtMost(end, before.getValue()) ? before.getValue() : end;
            endOfStart.remove(before.getKey());
            before = lastUpTo(end);
        }
        endOfStart.put(start, end);
    }

    public void addAll(KeyUnion other) {
        other.endOfStart.forEach(this::add);
    }

    /** Visits the merged intervals in key order. */
    public void forEach(BiConsumer<Bytes, @Nullable Bytes> visitor) {
        endOfStart.forEach(visitor);
    }

    public boolean contains(Bytes key) {
        Map.Entry<Bytes, @Nullable Bytes> interval = endOfStart.floorEntry(key);
        return interval != null && isBelow(key, interval.getValue());
    }

    /** Whether all of [from, to) is in the union. Both ends of an empty interval must lie in one of its intervals. */
    public boolean covers(Bytes from, @Nullable Bytes to) {
        Map.Entry<Bytes, @Nullable Bytes> interval = endOfStart.floorEntry(from);
        return interval != null
                && isBelow(from, interval.getValue())
                && isBelow(interval.getKey(), to)
                && isAtMost(to, interval.getValue());
    }

    private Map.@Nullable Entry<Bytes, @Nullable Bytes> lastUpTo(@Nullable Bytes end) {
        return end == null ? endOfStart.lastEntry() : endOfStart.floorEntry(end);
    }

    private static boolean isBelow(Bytes key, @Nullable Bytes end) {
        return end == null || key.compareTo(end) < 0;
    }

    private static boolean isAtMost(@Nullable Bytes bound, @Nullable Bytes end) {
        return end == null || (bound != null && bound.compareTo(end) <= 0);
    }
}
