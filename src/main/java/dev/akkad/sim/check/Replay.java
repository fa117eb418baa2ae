package dev.akkad.sim.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A reference model of the store: the keys at one revision, advanced one whole revision at a time. */
final class Replay {
    private final NavigableMap<String, Result.Version> live;
    private long revision;

    /** An empty store, at revision 1. */
    Replay() {
        this(1, new TreeMap<>());
    }

    Replay(long revision, NavigableMap<String, Result.Version> live) {
        this.revision = revision;
        this.live = live;
    }

    long revision() {
        return revision;
    }

    NavigableMap<String, Result.Version> live() {
        return live;
    }

    Result.@Nullable Version version(String key) {
        return live.get(key);
    }

    List<Result.Version> range(String from, String to) {
        return from.compareTo(to) < 0 ? List.copyOf(live.subMap(from, to).values()) : List.of();
    }

    boolean holds(List<Action.Guard> guards) {
        return guards.stream().allMatch(guard -> guard.holdsFor(live.get(guard.key())));
    }

    /** Leaves out each delete of a key that is absent by then. */
    static List<Action.Change> effective(List<Action.Change> changes, Predicate<String> existedBefore) {
        Map<String, Boolean> exists = new HashMap<>();
        List<Action.Change> effective = new ArrayList<>();
        for (Action.Change change : changes) {
            boolean isPut = change instanceof Action.Put;
            if (isPut || exists.computeIfAbsent(change.key(), existedBefore::test)) {
                effective.add(change);
                exists.put(change.key(), isPut);
            }
        }
        return effective;
    }

    /** Makes the changes, as one revision if there is anything to change. */
    void apply(List<Action.Change> changes) {
        List<Action.Change> effective = effective(changes, live::containsKey);
        if (effective.isEmpty()) {
            return;
        }
        revision++;
        for (Action.Change change : effective) {
            if (change instanceof Action.Put put) {
                live.merge(put.key(), created(put), this::next);
            } else {
                live.remove(change.key());
            }
        }
    }

    private Result.Version created(Action.Put put) {
        return new Result.Version(put.key(), put.value(), revision, revision, 1);
    }

    private Result.Version next(Result.Version before, Result.Version put) {
        return new Result.Version(
                put.key(), put.value(), before.createRevision(), put.modRevision(), before.version() + 1);
    }
}
