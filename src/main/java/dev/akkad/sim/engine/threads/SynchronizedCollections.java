package dev.akkad.sim.engine.threads;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JDK's wrappers take the JVM's monitor, and so would not wait for a rewritten {@code synchronized} block. */
public final class SynchronizedCollections {
    private static final String COLLECTIONS = "java.util.Collections";
    private static final Set<String> VIEWS = Set.of("keySet", "values", "entrySet", "subList");

    private SynchronizedCollections() {}

    /** @param mutex null = the wrapper itself */
    @SuppressWarnings("unchecked")
    private static <T> T wrap(Class<?> type, T target, @Nullable Object mutex) {
        return (T) Proxy.newProxyInstance(null, new Class<?>[] {type}, (self, method, arguments) -> {
            Object lock = mutex == null ? self : mutex;
            Monitors.enter(lock);
            try {
                Object result = method.invoke(target, arguments);
                return VIEWS.contains(method.getName()) ? wrap(method.getReturnType(), result, lock) : result;
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
            } finally {
                Monitors.exit(lock);
            }
        });
    }

    @Replaces(COLLECTIONS)
    public static <T> Collection<T> synchronizedCollection(Collection<T> target) {
        return wrap(Collection.class, target, null);
    }

    @Replaces(COLLECTIONS)
    public static <T> List<T> synchronizedList(List<T> target) {
        return wrap(List.class, target, null);
    }

    @Replaces(COLLECTIONS)
    public static <T> Set<T> synchronizedSet(Set<T> target) {
        return wrap(Set.class, target, null);
    }

    @Replaces(COLLECTIONS)
    public static <K, V> Map<K, V> synchronizedMap(Map<K, V> target) {
        return wrap(Map.class, target, null);
    }
}
