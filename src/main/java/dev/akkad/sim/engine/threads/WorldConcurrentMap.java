package dev.akkad.sim.engine.threads;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of ConcurrentHashMap, which calls the program's functions inside a monitor of the JVM. Here they hold
 * one of {@link Monitors} for their key, so they may wait, and their process may die.
 */
public class WorldConcurrentMap<K, V> extends ConcurrentHashMap<K, V> {
    /**
     * The monitor of each key whose function is running. Null at first: a constructor and deserialization come before
     * an initializer.
     */
    private transient @Nullable Map<Object, Object> computing;

    public WorldConcurrentMap() {}

    public WorldConcurrentMap(int capacity) {
        super(capacity);
    }

    public WorldConcurrentMap(int capacity, float loadFactor) {
        super(capacity, loadFactor);
    }

    public WorldConcurrentMap(int capacity, float loadFactor, int concurrency) {
        super(capacity, loadFactor, concurrency);
    }

    public WorldConcurrentMap(Map<? extends K, ? extends V> entries) {
        super(entries);
    }

    private void awaitKey(Object key) {
        while (computing != null && computing.containsKey(key) && Strand.currentOrNull() != null) {
            Object monitor = computing.get(key);
            if (Monitors.holdsLock(monitor)) {
                if (super.get(key) == null) {
                    throw new IllegalStateException("Recursive update");
                }
                return;
            }
            Monitors.enter(monitor);
            computing.remove(key, monitor); // still there if its holder has died
            Monitors.exit(monitor);
        }
    }

    private @Nullable V update(K key, Function<@Nullable V, @Nullable V> function) {
        awaitKey(key);
        V old = super.get(key);
        if (computing == null) {
            computing = new LinkedHashMap<>();
        }
        Object monitor = new Object();
        computing.putIfAbsent(key, monitor);
        Monitors.enter(monitor);
        try {
            V value = function.apply(old);
            if (value == null) {
                super.remove(key);
            } else {
                super.put(key, value);
            }
            return value;
        } finally {
            computing.remove(key, monitor);
            Monitors.exit(monitor);
        }
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        Objects.requireNonNull(function);
        V present = super.get(key);
        return present != null ? present : update(key, old -> old == null ? function.apply(key) : old);
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        return update(key, old -> old == null ? null : function.apply(key, old));
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        return update(key, old -> function.apply(key, old));
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        Objects.requireNonNull(value);
        return update(key, old -> old == null ? value : function.apply(old, value));
    }

    @Override
    public @Nullable V put(K key, V value) {
        awaitKey(key);
        return super.put(key, value);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        awaitKey(key);
        return super.putIfAbsent(key, value);
    }

    @Override
    public @Nullable V remove(Object key) {
        awaitKey(key);
        return super.remove(key);
    }

    @Override
    public boolean remove(Object key, Object value) {
        awaitKey(key);
        return super.remove(key, value);
    }

    @Override
    public @Nullable V replace(K key, V value) {
        awaitKey(key);
        return super.replace(key, value);
    }

    @Override
    public boolean replace(K key, V old, V value) {
        awaitKey(key);
        return super.replace(key, old, value);
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        entries.keySet().forEach(this::awaitKey);
        super.putAll(entries);
    }

    @Override
    public void clear() {
        if (computing != null) {
            List.copyOf(computing.keySet()).forEach(this::awaitKey);
        }
        super.clear();
    }

    /** What is serialized names no class of ours. Being private, this does not apply to subclasses. */
    private Object writeReplace() {
        return new ConcurrentHashMap<>(this);
    }
}
