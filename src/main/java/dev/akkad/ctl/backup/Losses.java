package dev.akkad.ctl.backup;

import dev.akkad.ctl.backup.Name.Kind;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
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
        long oldest = Math.max(
                first.generation(),
                catalog.newest(Kind.PRUNED).map(Name::generation).orElse(0L));
        for (long generation = oldest; generation <= catalog.newestGeneration(); generation++) {
            long current = generation;
            findings.check(Name.start(generation + 1), () -> check(repository, catalog, current, first));
        }
    }

    private static void check(Repository repository, Catalog catalog, long generation, Name first) throws IOException {
        Optional<Name> changes = catalog.all(Kind.CHANGES, generation).stream()
                .filter(name -> !catalog.isPruned(name) && name.compareTo(first) >= 0)
                .findFirst();
        Optional<Name> snapshot =
                catalog.all(Kind.SNAPSHOT, generation).stream().findFirst();
        if (catalog.all()
                .subSet(Name.start(generation), Name.start(generation + 1))
                .isEmpty()) {
            throw new DamagedException("generation " + generation + " is missing");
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

    static String withoutSnapshot(long generation) {
        return "generation " + generation + " has no snapshot, so none of its revisions can be restored";
    }
}
