package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Catalog;
import dev.akkad.ctl.backup.Name;
import dev.akkad.ctl.backup.storage.Storage;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.print.Sizes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Deletes what {@link Retention} no longer keeps, and the uploads of killed programs. */
final class Pruner {
    private static final Duration STALE_UPLOAD = Duration.ofMinutes(10);

    private final Run run;
    private final Storage storage;
    private Deadline nextAbort = Deadline.after(Duration.ZERO);

    Pruner(Run run) {
        this.run = run;
        this.storage = run.repository().storage();
    }

    void prune() throws IOException {
        Catalog catalog = run.listing().recent();
        if (nextAbort.isOver()) {
            nextAbort = Deadline.after(STALE_UPLOAD);
            storage.abortUploads(
                    Instant.now().minus(STALE_UPLOAD), name -> Name.parse(name).isPresent());
        }
        Optional<Name> horizon = run.settings().retention().horizon(catalog, Instant.now());
        if (horizon.isPresent()) {
            try {
                mark(catalog, horizon.get());
            } finally { // full storage may refuse even the marker; the next attempt writes it
                delete(catalog, run.settings().retention().expired(catalog, horizon.get()));
            }
        }
    }

    /** Tells a verification that the objects are not lost. */
    private void mark(Catalog catalog, Name horizon) throws IOException {
        if (catalog.all(Name.Kind.PRUNED).higher(horizon) == null) {
            run.repository().mark(horizon.marker(Name.Kind.PRUNED, Instant.now()));
            run.listing().refresh();
        }
    }

    private void delete(Catalog catalog, List<Name> expired) throws IOException {
        if (!expired.isEmpty()) {
            for (Name name : expired) {
                storage.delete(name.toString());
            }
            run.workspace()
                    .log("deleted expired objects: " + expired.size() + ", " + Sizes.text(catalog.bytes(expired)));
            run.listing().refresh();
        }
    }
}
