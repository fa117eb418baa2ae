package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the watchers of a key: single keys in a hash table, intervals in a tree.
 *
 * <p>{@link #match} costs one lookup plus O(k log n) for the k distinct intervals that contain the key, however many
 * other watchers there are. Its order is deterministic: single-key watchers first, then intervals by key and end, each
 * in insertion order.
 *
 * @param <W> a watcher; equal watchers of one range count once. Those of one range are in a list, so keep them few
 */
public final class Watchers<W> {
    private final Map<Bytes, List<W>> byKey = new HashMap<>();
    private final WatchersByRange<W> byRange = new WatchersByRange<>();
    private int size;

    /** @return whether it was newly added */
    public boolean add(KeyRange range, W watcher) {
        boolean added = range.isSingle()
                ? addNew(byKey.computeIfAbsent(range.key(), key -> new ArrayList<>(1)), watcher)
                : byRange.add(range, watcher);
        size += added ? 1 : 0;
        return added;
    }

    /** @return whether it was there */
    public boolean remove(KeyRange range, W watcher) {
        boolean removed = range.isSingle() ? removeSingle(range.key(), watcher) : byRange.remove(range, watcher);
        size -= removed ? 1 : 0;
        return removed;
    }

    /** Visits every watcher whose range contains {@code key}. The consumer must not add or remove watchers. */
    public void match(Bytes key, Consumer<? super W> consumer) {
        List<W> single = byKey.get(key);
        if (single != null) {
            single.forEach(consumer);
        }
        byRange.match(key, consumer);
    }

    public int size() {
        return size;
    }

    static <W> boolean addNew(List<W> watchers, W watcher) {
        return !watchers.contains(watcher) && watchers.add(watcher);
    }

    private boolean removeSingle(Bytes key, W watcher) {
        List<W> watchers = byKey.get(key);
        if (watchers == null || !watchers.remove(watcher)) {
            return false;
        }
        if (watchers.isEmpty()) {
            byKey.remove(key);
        }
        return true;
    }
}
