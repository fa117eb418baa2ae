package dev.akkad.tools.backup;

import dev.akkad.tools.backup.Name.Kind;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects of a backup at one moment, from their names alone. Immutable. */
public final class Catalog {
    private final NavigableMap<Name, Long> lengths = new TreeMap<>();
    private final Map<Kind, NavigableSet<Name>> byKind = new EnumMap<>(Kind.class);

    private final List<Heartbeat> heartbeats;
    private final long targetVersion;

    /** @param objects names and lengths; foreign names are ignored */
    public Catalog(Map<String, Long> objects) {
        this.heartbeats = objects.keySet().stream()
                .flatMap(name -> Heartbeat.parse(name).stream())
                .sorted(Comparator.comparing(Heartbeat::time)
                        .thenComparing(Heartbeat::running, Comparator.reverseOrder()))
                .toList();
        this.targetVersion = objects.keySet().stream()
                .mapToLong(TargetRecord::versionOf)
                .max()
                .orElse(0);
        objects.forEach((text, bytes) -> Name.parse(text).ifPresent(name -> lengths.put(name, bytes)));
        lengths.keySet()
                .forEach(name -> byKind.computeIfAbsent(name.kind(), kind -> new TreeSet<>())
                        .add(name));
    }

    public NavigableSet<Name> all() {
        return Collections.unmodifiableNavigableSet(lengths.navigableKeySet());
    }

    public NavigableSet<Name> all(Kind kind) {
        return Collections.unmodifiableNavigableSet(byKind.getOrDefault(kind, new TreeSet<>()));
    }

    public NavigableSet<Name> all(Kind kind, long generation) {
        return all(kind).subSet(Name.start(generation), true, Name.start(generation + 1), false);
    }

    public Optional<Name> newest(Kind kind) {
        return all(kind).descendingSet().stream().findFirst();
    }

    public Optional<Name> newest(Kind kind, long generation) {
        return all(kind, generation).descendingSet().stream().findFirst();
    }

    public Name newestOrStart(Kind kind, long generation) {
        return newest(kind, generation).orElse(Name.start(generation));
    }

    /** Oldest first. */
    public List<Heartbeat> heartbeats() {
        return heartbeats;
    }

    public List<Heartbeat> heartbeats(long generation) {
        return heartbeats.stream()
                .filter(beat -> beat.generation() == generation)
                .toList();
    }

    long targetVersion() {
        return targetVersion;
    }

    /** 0 if there is none. */
    public long newestGeneration() {
        return lengths.isEmpty() ? 0 : lengths.lastKey().generation();
    }

    /** The changes that may hold a revision after the snapshot's, up to {@code last}. */
    public List<Name> changesAfter(Name snapshot, long last) {
        if (last <= snapshot.revision()) {
            return List.of();
        }
        Name next = Name.changes(snapshot.generation(), snapshot.revision() + 1);
        NavigableSet<Name> changes = all(Kind.CHANGES, snapshot.generation());
        Name first = Objects.requireNonNullElse(changes.floor(next), next);
        return List.copyOf(changes.subSet(first, true, Name.changes(snapshot.generation(), last), true));
    }

    /** Only the objects from this one on, and the changes that reach beyond it. */
    public Catalog from(Name snapshot) {
        return only(Stream.concat(
                        changesAfter(snapshot, snapshot.revision() + 1).stream(), all().tailSet(snapshot).stream())
                .toList());
    }

    public Catalog only(Collection<Name> names) {
        return new Catalog(names.stream()
                .distinct()
                .filter(lengths::containsKey)
                .collect(Collectors.toMap(Name::toString, name -> bytes(List.of(name)))));
    }

    /** What a pin keeps. */
    public List<Name> pinnedBy(Name pin) {
        Name snapshot = pin.snapshot();
        return Stream.concat(Stream.of(pin, snapshot, snapshot.index()), changesAfter(snapshot, pin.pinned()).stream())
                .toList();
    }

    boolean isMarkedPruned(Name horizon) {
        return all(Kind.PRUNED).higher(horizon) != null;
    }

    /** Whether retention may have deleted this object, or the changes after it. */
    boolean isPruned(Name name) {
        return newest(Kind.PRUNED)
                .filter(marker -> name.compareTo(marker.snapshot()) < 0)
                .isPresent();
    }

    public long bytes(Collection<Name> names) {
        return names.stream().mapToLong(name -> lengths.getOrDefault(name, 0L)).sum();
    }
}
