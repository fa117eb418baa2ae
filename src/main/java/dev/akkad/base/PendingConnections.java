package dev.akkad.base;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Unidentified connections, oldest first. When there are too many, the oldest is evicted, but not before it has had the
 * time that a legitimate client needs, unless the hard limit is reached. Not thread-safe.
 *
 * @param <T> compared by {@code equals}
 */
public final class PendingConnections<T> {
    private final Limits limits;
    private final Map<T, Long> sinceNanos = new LinkedHashMap<>();

    /**
     * @param few up to this many, nothing is evicted
     * @param max the hard limit
     * @param graceNanos a connection younger than this is evicted only at the hard limit
     */
    public record Limits(int few, int max, long graceNanos) {}

    public PendingConnections(Limits limits) {
        this.limits = limits;
    }

    /**
     * Adds a connection.
     *
     * @return the connection that was evicted to make room
     */
    public Optional<T> add(T connection, long nowNanos) {
        Optional<T> evicted = sinceNanos.size() < limits.few() ? Optional.empty() : evictOldest(nowNanos);
        sinceNanos.put(connection, nowNanos);
        return evicted;
    }

    private Optional<T> evictOldest(long nowNanos) {
        Iterator<Map.Entry<T, Long>> longestFirst = sinceNanos.entrySet().iterator();
        Map.Entry<T, Long> longest = longestFirst.next();
        boolean hadTime = nowNanos - longest.getValue() >= limits.graceNanos();
        if (!hadTime && sinceNanos.size() < limits.max()) {
            return Optional.empty();
        }
        longestFirst.remove();
        return Optional.of(longest.getKey());
    }

    /** Removes a connection that was identified or closed. */
    public void remove(T known) {
        sinceNanos.remove(known);
    }

    /** Removes and returns the connections that have waited at least {@code patienceNanos}. */
    public List<T> removeLate(long patienceNanos, long nowNanos) {
        List<T> late = new ArrayList<>();
        for (Iterator<Map.Entry<T, Long>> all = sinceNanos.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<T, Long> next = all.next();
            if (nowNanos - next.getValue() < patienceNanos) {
                break; // the rest are younger
            }
            late.add(next.getKey());
            all.remove();
        }
        return late;
    }

    public boolean isEmpty() {
        return sinceNanos.isEmpty();
    }
}
