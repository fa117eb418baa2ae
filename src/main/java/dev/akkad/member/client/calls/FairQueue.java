package dev.akkad.member.client.calls;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A bounded queue in which groups take turns, and within a group its names. When it is full, the name that has the most
 * in the group that has the most loses its newest item. Thread-safe.
 */
final class FairQueue<T> {
    private final int sizeMax;
    private final Predicate<String> isPreferred;
    private final Map<String, Map<String, Deque<T>>> groups = new LinkedHashMap<>();
    private int size;

    /** @param isPreferred whether a group loses only after the others of its size */
    FairQueue(int sizeMax, Predicate<String> isPreferred) {
        this.isPreferred = isPreferred;
        this.sizeMax = sizeMax;
    }

    /** Returns the item that lost its place, which may be this one. */
    synchronized Optional<T> add(String group, String name, T item) {
        groups.computeIfAbsent(group, absent -> new LinkedHashMap<>())
                .computeIfAbsent(name, absent -> new ArrayDeque<>())
                .add(item);
        if (++size <= sizeMax) {
            return Optional.empty();
        }
        // Of equal groups, the one whose turn is furthest away.
        Map<String, Deque<T>> largest = groups.entrySet().stream()
                .reduce((first, later) -> weight(later) >= weight(first) ? later : first)
                .orElseThrow()
                .getValue();
        T lost = Collections.max(largest.values(), Comparator.comparingInt(Deque::size))
                .removeLast();
        largest.values().removeIf(Deque::isEmpty);
        groups.values().removeIf(Map::isEmpty);
        size--;
        return Optional.of(lost);
    }

    private int weight(Map.Entry<String, Map<String, Deque<T>>> group) {
        return 2 * group.getValue().values().stream().mapToInt(Deque::size).sum()
                - (isPreferred.test(group.getKey()) ? 1 : 0);
    }

    /** There must be one. */
    synchronized T remove() {
        String group = groups.keySet().iterator().next();
        Map<String, Deque<T>> names = Objects.requireNonNull(groups.remove(group));
        String name = names.keySet().iterator().next();
        Deque<T> items = Objects.requireNonNull(names.remove(name));
        T next = items.remove();
        if (!items.isEmpty()) {
            names.put(name, items);
        }
        if (!names.isEmpty()) {
            groups.put(group, names);
        }
        size--;
        return next;
    }
}
