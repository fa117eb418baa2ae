package dev.akkad.ctl.backup;

import dev.akkad.ctl.backup.Name.Kind;
import dev.akkad.store.level.DamagedException;
import dev.akkad.wire.pb.backuppb.Change;
import dev.akkad.wire.pb.backuppb.Header;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the revision that a restore asks for. It refuses rather than guesses. */
public final class Points {
    /** A revision, and the newest snapshot before it. */
    public record Point(Name snapshot, long revision) {}

    private final Repository repository;
    private final Catalog catalog;
    private final NavigableSet<Name> snapshots;

    /** @param generation 0 = any */
    public Points(Repository repository, Catalog catalog, long generation) throws IOException {
        this.repository = repository;
        this.catalog = catalog;
        this.snapshots = generation == 0 ? catalog.all(Kind.SNAPSHOT) : catalog.all(Kind.SNAPSHOT, generation);
        if (snapshots.isEmpty()) {
            throw new IOException("generation " + generation + " has no snapshot");
        }
    }

    public Point newest() throws IOException {
        Name snapshot = snapshots.last();
        Optional<Name> last = catalog.newest(Kind.CHANGES, snapshot.generation());
        try {
            long end = last.isEmpty() ? 0 : repository.header(last.get()).getRevision();
            return new Point(snapshot, Math.max(end, snapshot.revision()));
        } catch (DamagedException e) {
            // Nobody knows where that object ends. The replay will name it, and the last revision before it.
            return new Point(snapshot, Long.MAX_VALUE);
        }
    }

    public Point at(long revision) throws IOException {
        NavigableMap<Long, Name> bases = new TreeMap<>();
        snapshots.stream()
                .filter(name -> name.revision() <= revision)
                .forEach(name -> bases.put(name.generation(), name));
        for (Name base : List.copyOf(bases.values())) {
            if (!reaches(base.generation(), revision)) {
                bases.remove(base.generation());
            }
        }
        if (bases.isEmpty()) {
            throw new IOException("revision " + revision + " is not in the backup; see akkadutl backup list");
        }
        if (bases.size() > 1) {
            throw new IOException(
                    "revision " + revision + " is in the generations " + bases.keySet() + "; choose with --generation");
        }
        return new Point(bases.firstEntry().getValue(), revision);
    }

    private boolean reaches(long generation, long revision) throws IOException {
        return new Points(repository, catalog, generation).newest().revision() >= revision;
    }

    /** The last revision that had arrived by then. */
    public Point at(Instant time) throws IOException {
        Name snapshot = snapshots.descendingSet().stream()
                .filter(name -> !name.time().isAfter(time))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "the backup begins at " + snapshots.first().time()));
        NavigableSet<Name> later =
                catalog.all(Kind.SNAPSHOT, snapshot.generation()).tailSet(snapshot, false);
        Search search = new Search(snapshot, time.toEpochMilli());
        search.through(catalog.changesAfter(
                snapshot, later.isEmpty() ? Long.MAX_VALUE : later.first().revision()));
        boolean wasIdle = !later.isEmpty() && later.first().revision() == search.revision;
        if (search.currentUntil < time.toEpochMilli() && !wasIdle) {
            throw new IOException(
                    "the backup cannot tell the revision at " + time + ": " + search.doubt + " after revision "
                            + search.revision + " at " + Instant.ofEpochMilli(search.currentUntil) + "; use --rev");
        }
        return new Point(snapshot, search.revision);
    }

    /** Follows the changes after a snapshot up to a time. */
    private final class Search {
        private final long time;
        private long revision;

        /** Until when {@link #revision} is known to have been the cluster's. */
        private long currentUntil;

        private String doubt = "it has no changes";

        Search(Name snapshot, long time) {
            this.time = time;
            this.revision = snapshot.revision();
            this.currentUntil = snapshot.time().toEpochMilli();
        }

        void through(List<Name> names) throws IOException {
            try (ReadAhead<Header> headers = ReadAhead.headers(repository, names)) {
                for (Name name : names) {
                    if (name.revision() > revision + 1) {
                        doubt = "it has a gap";
                        return;
                    }
                    Header header = headers.next();
                    if (header.getRevision() > revision && header.getTime() > time) {
                        within(repository.changes(name));
                        return;
                    }
                    pass(header.getRevision(), header.getTime());
                }
            } catch (DamagedException e) {
                throw new DamagedException(e.getMessage() + "; the last revision before that is " + revision, e);
            }
        }

        private void within(List<Change> changes) {
            for (Change change : changes) {
                if (change.getRevision() > revision && change.getTime() > time) {
                    doubt = "it received the changes late";
                    currentUntil = change.getLateSince() == 0 ? change.getTime() : change.getLateSince();
                    return;
                }
                pass(change.getRevision(), change.getTime());
            }
        }

        private void pass(long passed, long arrival) {
            if (passed > revision) {
                revision = passed;
                currentUntil = arrival;
            }
        }
    }
}
