package dev.akkad.sim.check;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what a read must find at a revision, and which writes can have made that revision. The answers to the
 * simulation's own clients and those to a user's program are all compared with it.
 *
 * @param <V> one version of a key, or its deletion
 */
public final class CommittedHistory<V> {
    private final LongSupplier lastRevision;
    private final LongFunction<List<V>> changesAt;
    private final Function<V, Action.Change> asChange;
    private final NavigableMap<String, NavigableMap<Long, V>> versionsByKey = new TreeMap<>();
    private long indexedRevision = 1;

    /** @param changesAt what a revision changed, in order */
    public CommittedHistory(
            LongSupplier lastRevision, LongFunction<List<V>> changesAt, Function<V, Action.Change> asChange) {
        this.lastRevision = lastRevision;
        this.changesAt = changesAt;
        this.asChange = asChange;
    }

    public long lastRevision() {
        return lastRevision.getAsLong();
    }

    /** Revision 0 has no changes. */
    public List<V> changesAt(long revision) {
        return revision == 0 ? List.of() : changesAt.apply(revision);
    }

    public Stream<V> changesAfter(long revision) {
        return LongStream.rangeClosed(revision + 1, lastRevision())
                .mapToObj(changesAt)
                .flatMap(List::stream);
    }

    /** Returns the keys in [from, to) as they were at a revision, in key order. A null end is no upper bound. */
    public List<V> range(String from, @Nullable String to, long revision) {
        return index().tailMap(from, true).entrySet().stream()
                .takeWhile(versions -> to == null || versions.getKey().compareTo(to) < 0)
                .flatMap(versions -> Stream.ofNullable(versions.getValue().floorEntry(revision)))
                .map(Map.Entry::getValue)
                .filter(this::isPut)
                .toList();
    }

    /** Returns the key as it was at a revision, or null if it was absent. */
    public @Nullable V get(String key, long revision) {
        Map.Entry<Long, V> last = versions(key).floorEntry(revision);
        return last != null && isPut(last.getValue()) ? last.getValue() : null;
    }

    /** Whether these writes, made on the keys before that revision, change exactly what it has changed. */
    public boolean couldHaveMade(List<Action.Change> writes, long revision) {
        List<Action.Change> changes = changesAt(revision).stream().map(asChange).toList();
        return !changes.isEmpty() && changes.equals(effective(writes, revision - 1));
    }

    public boolean changesNothing(List<Action.Change> writes, long revision) {
        return effective(writes, revision).isEmpty();
    }

    private List<Action.Change> effective(List<Action.Change> writes, long before) {
        return Replay.effective(writes, key -> get(key, before) != null);
    }

    /** Returns the key's next change. */
    public @Nullable V after(String key, long revision) {
        Map.Entry<Long, V> next = versions(key).higherEntry(revision);
        return next == null ? null : next.getValue();
    }

    /** Returns the key's last put up to that revision, if any. */
    public List<V> lastPut(String key, long revision) {
        return versions(key).headMap(revision, true).descendingMap().values().stream()
                .filter(this::isPut)
                .limit(1)
                .toList();
    }

    private boolean isPut(V version) {
        return asChange.apply(version) instanceof Action.Put;
    }

    private NavigableMap<Long, V> versions(String key) {
        return index().getOrDefault(key, Collections.emptyNavigableMap());
    }

    /** A world's history grows between the questions. */
    private NavigableMap<String, NavigableMap<Long, V>> index() {
        for (long last = lastRevision(); indexedRevision < last; indexedRevision++) {
            for (V change : changesAt.apply(indexedRevision + 1)) {
                versionsByKey
                        .computeIfAbsent(asChange.apply(change).key(), key -> new TreeMap<>())
                        .put(indexedRevision + 1, change);
            }
        }
        return versionsByKey;
    }
}
