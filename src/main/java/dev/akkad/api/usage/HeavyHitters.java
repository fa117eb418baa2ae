package dev.akkad.api.usage;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The usage of the heaviest keys: Space-Saving (Metwally, Agrawal and El Abbadi, 2005), evicting half of the table at a
 * time. A key with more than {@code 2 / capacity} of all weight is in the table, whenever it arrived.
 */
final class HeavyHitters<K> {
    private final int capacity;
    private final Map<K, Counter> counters = new HashMap<>();
    private Usage evicted = Usage.NONE;
    /** The most that an absent key may have weighed. A new key is ranked from there, or it would be evicted next. */
    private long floor;

    private static final class Counter {
        private final long floor;
        private Usage usage = Usage.NONE;

        Counter(long floor) {
            this.floor = floor;
        }

        long rank() {
            return floor + usage.weight();
        }
    }

    HeavyHitters(int capacity) {
        this.capacity = capacity;
    }

    void add(K key, Usage usage) {
        Counter counter = counters.get(key);
        if (counter == null) {
            if (counters.size() == capacity) {
                evictLighterHalf();
            }
            counter = new Counter(floor);
            counters.put(key, counter);
        }
        counter.usage = counter.usage.plus(usage);
    }

    private void evictLighterHalf() {
        floor = counters.values().stream().mapToLong(Counter::rank).sorted().toArray()[capacity / 2];
        for (Iterator<Counter> all = counters.values().iterator(); all.hasNext(); ) {
            Counter counter = all.next();
            if (counter.rank() <= floor) {
                evicted = evicted.plus(counter.usage);
                all.remove();
            }
        }
    }

    /** Adds each key's usage since it last entered the table. */
    void addTo(Map<K, Usage> sums) {
        counters.forEach((key, counter) -> sums.merge(key, counter.usage, Usage::plus));
    }

    Usage evicted() {
        return evicted;
    }
}
