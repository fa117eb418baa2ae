package dev.akkad.tools.backup;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.storage.ArchivedException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Finds the revision that a restore asks for. It refuses rather than guesses. */
public final class Points {
    /** A revision, and the newest snapshot before it. */
    public record Point(Name snapshot, long revision) {}

    /** The last state of a generation. */
    public record End(long generation, Position position, Instant time) {}

    private final Repository repository;
    private final Catalog catalog;
    private final NavigableSet<Name> snapshots;
    private final long generation;

    /** @param generation 0 = any */
    public Points(Repository repository, Catalog catalog, long generation) throws IOException {
        this.repository = repository;
        this.catalog = catalog;
        this.generation = generation;
        this.snapshots = generation == 0 ? catalog.all(Kind.SNAPSHOT) : catalog.all(Kind.SNAPSHOT, generation);
        if (snapshots.isEmpty()) {
            throw new IOException("generation " + generation + " has no snapshot");
        }
    }

    /** Of the chosen generation; or else of the newest, unless an earlier one may be the cluster's real history. */
    public Point newest() throws IOException {
        if (generation == 0) {
            requireClearChoice();
        }
        Point end = last();
        for (Name pin : catalog.all(Kind.PINNED, end.snapshot().generation())) {
            if (pin.pinned() > end.revision()) {
                throw new IOException(
                        ("generation %d reached revision %d, as a pin shows, but its last changes are missing;"
                                        + " --rev %d restores the rest")
                                .formatted(pin.generation(), pin.pinned(), end.revision()));
            }
        }
        return end;
    }

    /** What was stored after the end of a point's generation and is missing now, if anything. */
    public Optional<String> lostAfter(Point end) throws IOException {
        try {
            Losses.requireEnd(repository, catalog, end.snapshot().generation());
            if (generation == 0
                    && !catalog.heartbeats(catalog.newestGeneration() + 1).isEmpty()) {
                Losses.requireEnd(repository, catalog, catalog.newestGeneration() + 1);
            }
            return Optional.empty();
        } catch (DamagedException e) {
            return Optional.of(FileText.of(e));
        }
    }

    /** Where the objects end, whether or not later ones were lost. */
    Point last() throws IOException {
        return end(snapshots.last());
    }

    private void requireClearChoice() throws IOException {
        long newest = catalog.newestGeneration();
        if (catalog.newest(Kind.SNAPSHOT, newest).isEmpty()) {
            throw new IOException(Losses.withoutSnapshot(newest) + "; the older " + describe(snapshots.last())
                    + ", and needs --generation");
        }
        requireOneCluster();
        long first = catalog.all(Kind.SNAPSHOT, newest).first().revision();
        long last = knownEnd(snapshots.last());
        OptionalLong missing = LongStream.range(1, newest)
                .filter(each -> Losses.isMissing(catalog, each))
                .findFirst();
        if (missing.isPresent()) {
            throw new IOException(Losses.missing(missing.getAsLong()) + ", and may have been ahead; "
                    + describe(snapshots.last()) + ", and needs --generation");
        }
        for (Name earlier : tips().headSet(Name.start(newest), false).descendingSet()) {
            long end = knownEnd(earlier);
            // A cluster that came back empty overtakes a short history soon, but it began far behind.
            if (last < end || first < end / 2) {
                throw new IOException(
                        ("the newest generation %s behind an earlier one, as after a lost disk: %s, but %s;"
                                        + " choose with --generation")
                                .formatted(
                                        last < end ? "is" : "began far",
                                        describe(earlier),
                                        describe(snapshots.last())));
            }
        }
    }

    /**
     * A restored cluster has a new history. One that continues an earlier generation shares the target with another.
     */
    private void requireOneCluster() throws IOException {
        Name newest = snapshots.last();
        Name previous = snapshots.lower(Name.start(newest.generation()));
        Name before = previous == null ? null : snapshots.lower(Name.start(previous.generation()));
        if (before != null && takesTurns(newest, previous, before)) {
            throw new IOException(
                    "two clusters may have taken turns on this target: %s, and %s; choose with --generation"
                            .formatted(describe(previous), describe(newest)));
        }
    }

    private boolean takesTurns(Name newest, Name previous, Name before) throws IOException {
        try {
            Origin origin = Origin.of(repository.header(newest));
            return origin.differsFrom(Origin.of(repository.header(previous)))
                            && origin.hasIdsOf(Origin.of(repository.header(before)))
                    || repository.header(Name.start(newest.generation())).getReturns();
        } catch (DamagedException e) {
            return false; // a verification reports it
        }
    }

    /** @param snapshot one of the {@link #tips} */
    private String describe(Name snapshot) throws IOException {
        if (snapshot.kind() != Kind.SNAPSHOT) {
            return "generation %d reached revision %d, and has no snapshot"
                    .formatted(snapshot.generation(), knownEnd(snapshot));
        }
        return "generation %d ends with revision %d at %s"
                .formatted(snapshot.generation(), knownEnd(snapshot), endTime(snapshot));
    }

    private Instant endTime(Name snapshot) throws IOException {
        Optional<Name> changes = catalog.newest(Kind.CHANGES, snapshot.generation());
        if (changes.isPresent()
                && end(snapshot).revision() == knownEnd(snapshot)
                && knownEnd(snapshot) > snapshot.revision()) {
            return Instant.ofEpochMilli(repository.header(changes.get()).getTime());
        }
        return snapshot.time();
    }

    /** Of each generation that has a snapshot, oldest first. */
    public List<End> ends() throws IOException {
        List<End> ends = new ArrayList<>();
        for (Name tip : tips()) {
            if (tip.kind() == Kind.SNAPSHOT) {
                ends.add(new End(tip.generation(), Position.of(lineageOf(tip), knownEnd(tip)), endTime(tip)));
            }
        }
        return ends;
    }

    private Lineage lineageOf(Name snapshot) throws IOException {
        return repository
                .intactHeader(snapshot)
                .map(Origin::of)
                .map(Origin::lineage)
                .orElse(Lineage.UNKNOWN);
    }

    /** The highest revision of all generations: clients may have seen it. */
    public long highest() throws IOException {
        long highest = 0;
        for (Name tip : tips()) {
            highest = Math.max(highest, knownEnd(tip));
        }
        return highest;
    }

    /** Of each generation its newest snapshot or, if it has none, its last object. */
    private NavigableSet<Name> tips() {
        NavigableSet<Name> tips = new TreeSet<>();
        NavigableSet<Name> all = catalog.all();
        for (Name name = all.last(); name != null; name = all.lower(Name.start(name.generation()))) {
            tips.add(catalog.newest(Kind.SNAPSHOT, name.generation()).orElse(name));
        }
        return tips;
    }

    private long knownEnd(Name snapshot) throws IOException {
        if (snapshot.kind() == Kind.START) {
            return repository.intactHeader(snapshot).map(Header::getRevision).orElse(0L);
        }
        long end = end(snapshot).revision();
        return end < Long.MAX_VALUE
                ? end
                : Math.max(
                        snapshot.revision(),
                        catalog.newest(Kind.CHANGES, snapshot.generation())
                                .orElseThrow()
                                .revision());
    }

    /** @param snapshot the newest of its generation */
    private Point end(Name snapshot) throws IOException {
        Optional<Name> last = catalog.newest(Kind.CHANGES, snapshot.generation());
        try {
            long end = last.isEmpty() ? 0 : repository.header(last.get()).getRevision();
            return new Point(snapshot, Math.max(end, snapshot.revision()));
        } catch (DamagedException e) {
            Name previous = snapshots.lower(snapshot);
            boolean wasIdle = previous != null
                    && previous.revision() == snapshot.revision()
                    && last.orElseThrow().compareTo(previous) < 0;
            if (e instanceof ArchivedException && wasIdle) {
                return new Point(snapshot, snapshot.revision());
            }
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
        return new Points(repository, catalog, generation).last().revision() >= revision;
    }

    /**
     * The last revision that had arrived by then. Where a clock was wrong, it refuses; it never returns a later one.
     */
    public Point at(Instant time) throws IOException {
        if (generation == 0) {
            requireOneCluster();
        }
        NavigableSet<Name> timed = Times.believable(snapshots, Instant.now());
        Name snapshot = base(timed, time);
        NavigableSet<Name> later = timed.subSet(snapshot, false, Name.start(snapshot.generation() + 1), false);
        Search search = new Search(snapshot, time.toEpochMilli());
        search.through(catalog.changesAfter(snapshot, Long.MAX_VALUE)); // a later snapshot's stamp may be ahead
        boolean wasIdle = later.stream().anyMatch(name -> name.revision() == search.revision)
                || catalog.heartbeats(snapshot.generation()).stream()
                        .anyMatch(beat -> beat.isIdle()
                                && beat.revision() == search.revision
                                && !beat.time().isBefore(time));
        if (search.isClockWrong || search.currentUntil < time.toEpochMilli() && !wasIdle) {
            throw new IOException("the backup cannot tell the revision at " + time + ": "
                    + (search.isClockWrong ? "its clock was wrong" : search.doubt) + " after revision "
                    + search.revision + " at " + Instant.ofEpochMilli(search.currentUntil)
                    + "; name a revision instead");
        }
        return new Point(snapshot, search.revision);
    }

    /** The newest snapshot that had been taken by then, by its own stamp and by that of the changes before it. */
    private Name base(NavigableSet<Name> timed, Instant time) throws IOException {
        for (Name snapshot : timed.descendingSet()) {
            if (!snapshot.time().isAfter(time) && !hasChangesAfter(snapshot, time)) {
                return snapshot;
            }
        }
        throw new IOException("the backup begins at " + snapshots.first().time());
    }

    private boolean hasChangesAfter(Name snapshot, Instant time) throws IOException {
        NavigableSet<Name> changes = catalog.all(Kind.CHANGES, snapshot.generation());
        Name before = changes.floor(Name.changes(snapshot.generation(), snapshot.revision()));
        try {
            List<Change> held = before == null || repository.header(before).getTime() <= time.toEpochMilli()
                    ? List.of()
                    : repository.changes(before);
            long after = time.plus(Times.TOLERANCE).toEpochMilli();
            return held.stream()
                    .anyMatch(change -> change.getRevision() <= snapshot.revision() && earliest(change) > after);
        } catch (DamagedException e) {
            return false; // the snapshot does not need them
        }
    }

    private static long earliest(Change change) {
        return change.getLateSince() == 0 ? change.getTime() : change.getLateSince();
    }

    /** Follows the changes after a snapshot up to a time. */
    private final class Search {
        private final long time;
        private long revision;

        /** Until when {@link #revision} is known to have been the cluster's. */
        private long currentUntil;

        private String doubt = "so far it has no changes";

        /** Whether {@link #revision} is stamped before an earlier one, or the next is stamped in the future. */
        private boolean isClockWrong;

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
                    currentUntil = earliest(change);
                    isClockWrong |= Times.isInFuture(Instant.ofEpochMilli(change.getTime()), Instant.now());
                    return;
                }
                pass(change.getRevision(), change.getTime());
            }
        }

        private void pass(long passed, long arrival) {
            if (passed > revision) {
                revision = passed;
                isClockWrong = arrival < currentUntil - Times.TOLERANCE.toMillis();
                currentUntil = Math.max(currentUntil, arrival);
            }
        }
    }
}
