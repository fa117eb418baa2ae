package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Name.Kind;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * Finds the revisions that a backup should be able to restore, and cannot although every object that exists is intact.
 */
final class Losses {
    /** Changes are stored while the first snapshot of a generation is still being taken. */
    private static final Duration FIRST_SNAPSHOT = Duration.ofMinutes(10);

    private Losses() {}

    /** In the generations from that of {@code first} on. */
    static void find(Repository repository, Catalog catalog, Name first, Findings findings) throws IOException {
        // A generation that is gone has left no object that could be the first.
        long from = first.equals(catalog.all().first()) ? 1 : first.generation();
        for (long generation = Math.max(from, oldestKept(catalog));
                generation <= catalog.newestGeneration();
                generation++) {
            long current = generation;
            findings.check(Name.start(generation + 1), () -> check(repository, catalog, current, first));
        }
        for (long generation : catalog.heartbeats().stream()
                .map(Heartbeat::generation)
                .distinct()
                .toList()) {
            if (generation >= Math.max(from, oldestKept(catalog))) {
                findings.check(Name.start(generation + 1), () -> requireEnd(repository, catalog, generation));
            }
        }
        for (Name pin : catalog.all(Kind.PINNED).tailSet(first, true)) {
            findings.check(pin, () -> checkPin(repository, catalog, pin));
        }
    }

    /** No later object would miss the last ones, as after a copy that was cut short. */
    static void requireEnd(Repository repository, Catalog catalog, long generation) throws IOException {
        if (generation > catalog.newestGeneration() && !repository.exists(Name.start(generation))) {
            throw new DamagedException(missing(generation));
        }
        if (catalog.newest(Kind.SNAPSHOT, generation).isPresent()) {
            long end = new Points(repository, catalog, generation).last().revision();
            long stored = catalog.heartbeats(generation).stream()
                    .mapToLong(Heartbeat::revision)
                    .max()
                    .orElse(0);
            // A listing takes time, and may have the heartbeat without the changes before it.
            if (end < stored && !repository.exists(Name.changes(generation, end + 1))) {
                requireReached(generation, end, stored);
            }
        }
    }

    private static long oldestKept(Catalog catalog) {
        return catalog.newest(Kind.PRUNED).map(Name::generation).orElse(1L);
    }

    /** Whether all its objects are gone, and not by retention. */
    static boolean isMissing(Catalog catalog, long generation) {
        return generation >= oldestKept(catalog)
                && catalog.all()
                        .subSet(Name.start(generation), Name.start(generation + 1))
                        .isEmpty();
    }

    private static void checkPin(Repository repository, Catalog catalog, Name pin) throws IOException {
        long reached = catalog.all().contains(pin.snapshot()) ? pin.revision() : 0;
        for (Name changes : catalog.changesAfter(pin.snapshot(), pin.pinned())) {
            if (reached > 0 && changes.revision() <= reached + 1) {
                reached = Math.max(reached, repository.header(changes).getRevision());
            }
        }
        if (reached < pin.pinned()) {
            throw new DamagedException("the pinned revision %d of generation %d cannot be restored"
                    .formatted(pin.pinned(), pin.generation()));
        }
    }

    private static void check(Repository repository, Catalog catalog, long generation, Name first) throws IOException {
        Optional<Name> changes = catalog.all(Kind.CHANGES, generation).stream()
                .filter(name -> !catalog.isPruned(name) && name.compareTo(first) >= 0)
                .findFirst();
        Optional<Name> snapshot =
                catalog.all(Kind.SNAPSHOT, generation).stream().findFirst();
        if (isMissing(catalog, generation)) {
            throw new DamagedException(missing(generation));
        }
        if (snapshot.isEmpty() && (changes.isPresent() || generation == catalog.newestGeneration())) {
            throw new DamagedException(withoutSnapshot(generation));
        }
        if (snapshot.isPresent()
                && changes.isPresent()
                && changes.get().revision() < snapshot.get().revision()) {
            Instant stored =
                    Instant.ofEpochMilli(repository.header(changes.get()).getTime());
            if (stored.plus(FIRST_SNAPSHOT).isBefore(snapshot.get().time())) {
                throw new DamagedException("generation %d has no snapshot from which to restore revisions %d to %d"
                        .formatted(
                                generation,
                                changes.get().revision(),
                                snapshot.get().revision() - 1));
            }
        }
    }

    /** Finds the holes after each generation's last snapshot. A listing shows the earlier ones as gaps. */
    static void findHoles(Catalog catalog, NavigableMap<Name, Header> headers, Findings findings) throws IOException {
        for (Name changes : catalog.all(Kind.CHANGES)) {
            Name snapshot = catalog.newest(Kind.SNAPSHOT, changes.generation()).orElse(null);
            Name earlier = catalog.all(Kind.CHANGES, changes.generation()).lower(changes);
            // Null if that object is damaged or archived, and was named as such.
            Header before = earlier == null ? Header.getDefaultInstance() : headers.get(earlier);
            if (snapshot != null && before != null && !catalog.isPruned(changes)) {
                long reached = Math.max(snapshot.revision(), before.getRevision());
                findings.check(changes, () -> requireReached(changes.generation(), reached, changes.revision() - 1));
            }
        }
    }

    static void requireReached(long generation, long reached, long revision) throws DamagedException {
        if (reached < revision) {
            throw new DamagedException("generation %d lacks the changes of revisions %d to %d"
                    .formatted(generation, reached + 1, revision));
        }
    }

    static String missing(long generation) {
        return "generation " + generation + " is missing";
    }

    static String withoutSnapshot(long generation) {
        return "generation " + generation + " has no snapshot, so none of its revisions can be restored";
    }
}
