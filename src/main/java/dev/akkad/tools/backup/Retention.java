package dev.akkad.tools.backup;

import dev.akkad.base.input.GoText;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what to delete. It spares the newest verified snapshot and everything after it, and what is pinned.
 *
 * @param changes how far back every revision stays restorable
 * @param days for how many days (UTC) the last snapshot stays. Only days with a snapshot count, so neither a long
 *     pause nor a wrong clock empties the backup
 */
public record Retention(Duration changes, int days) {
    /**
     * The time between two snapshots counts as at most this part of {@link #changes}. A clock that jumps ahead looks
     * like a long pause, and neither may expire what was stored just before.
     */
    private static final int PARTS = 4;

    /** A leap of the revision by this much is a restore: etcd's manual and akkad's default both add a billion. */
    private static final long BUMP_MIN = 500_000_000;

    public static final Retention DEFAULT = new Retention(Duration.ofDays(2), 30);

    /** As far as flags name it. */
    public record Given(Optional<Duration> changes, Optional<Integer> days) {
        /** @param flags include {@code BackupFlags.RETENTION} */
        public static Given in(Values flags) throws Failure {
            if (flags.count("keep-daily") < 0 || flags.duration("keep-changes").isNegative()) {
                throw Failure.arguments("--keep-changes and --keep-daily must not be negative");
            }
            return new Given(
                    flags.isGiven("keep-changes") ? Optional.of(flags.duration("keep-changes")) : Optional.empty(),
                    flags.isGiven("keep-daily") ? Optional.of(flags.count("keep-daily")) : Optional.empty());
        }

        public Retention orElse(Retention other) {
            return new Retention(changes.orElse(other.changes), days.orElse(other.days));
        }
    }

    /** The default, or as much more as it takes to keep every snapshot and change of a target. */
    static Retention holding(Catalog catalog, Instant now) {
        NavigableSet<Name> snapshots = catalog.all(Kind.SNAPSHOT);
        if (snapshots.isEmpty()) {
            return DEFAULT;
        }
        int days = (int) snapshots.stream().map(Retention::day).distinct().count();
        Duration age = new Retention(Duration.ZERO, days)
                .expired(catalog, snapshots.last()).stream()
                        .filter(name -> (name.kind() == Kind.CHANGES || name.kind() == Kind.SNAPSHOT)
                                && !catalog.isPruned(name))
                        .findFirst()
                        .map(oldest -> Objects.requireNonNullElse(snapshots.floor(oldest), snapshots.first()))
                        .map(base -> ageOf(base, snapshots.last(), now))
                        .orElse(Duration.ZERO);
        // Today's first snapshot must not push the oldest day out.
        int today = day(snapshots.last()).equals(LocalDate.ofInstant(now, ZoneOffset.UTC)) ? 0 : 1;
        return new Retention(Duration.ofHours(age.toHours() + 1), days + today).atLeast(DEFAULT);
    }

    /** A pause after the last snapshot counts as at most one part, as in {@link #horizon}. */
    private static Duration ageOf(Name base, Name last, Instant now) {
        Duration span = Duration.between(base.time(), last.time());
        return Collections.min(List.of(Duration.between(base.time(), now), span.plus(span.dividedBy(PARTS - 1))));
    }

    private static LocalDate day(Name snapshot) {
        return LocalDate.ofInstant(snapshot.time(), ZoneOffset.UTC);
    }

    public Retention atLeast(Retention other) {
        return new Retention(Collections.max(List.of(changes, other.changes)), Math.max(days, other.days));
    }

    /** Snapshots must be at most so far apart, or objects expire late. */
    public Duration snapshotIntervalMax() {
        return Collections.min(List.of(changes, DEFAULT.changes)).dividedBy(PARTS);
    }

    @Override
    public String toString() {
        return "--keep-changes " + GoText.duration(changes) + " --keep-daily " + days;
    }

    /** The oldest snapshot whose changes stay; empty if nothing may be deleted. */
    public Optional<Name> horizon(Catalog catalog, Instant now) {
        NavigableSet<Name> snapshots = catalog.all(Kind.SNAPSHOT);
        Optional<Name> verified =
                catalog.newest(Kind.VERIFIED).map(Name::snapshot).filter(snapshots::contains);
        Duration age = Duration.ZERO;
        Instant next = now;
        for (Name snapshot : Times.believable(snapshots, now).descendingSet()) {
            age = age.plus(Collections.min(List.of(
                    Duration.between(snapshot.time(), next),
                    changes.dividedBy(PARTS).plusNanos(1))));
            next = snapshot.time();
            if (age.compareTo(changes) >= 0 && verified.isPresent() && snapshot.compareTo(verified.get()) <= 0) {
                return Optional.of(snapshot);
            }
        }
        return Optional.empty();
    }

    /** Oldest first. */
    public List<Name> expired(Catalog catalog, Name horizon) {
        Set<Name> kept = new HashSet<>(catalog.changesAfter(horizon, horizon.revision() + 1));
        kept.add(Name.start(horizon.generation()));
        kept.addAll(daily(catalog));
        catalog.all(Kind.PINNED).forEach(pin -> kept.addAll(catalog.pinnedBy(pin)));
        return catalog.all().headSet(horizon).stream()
                .filter(name -> !kept.contains(name))
                .toList();
    }

    /** The last snapshot before a wipe or a restore stays as long as that of its day. */
    private List<Name> daily(Catalog catalog) {
        List<Name> kept = new ArrayList<>();
        Set<LocalDate> seen = new HashSet<>();
        long nextRevision = Long.MAX_VALUE;
        for (Name snapshot : catalog.all(Kind.SNAPSHOT).descendingSet()) {
            boolean isLastOfDay = seen.add(day(snapshot));
            if (seen.size() <= days
                    && (isLastOfDay
                            || nextRevision < snapshot.revision()
                            || nextRevision - snapshot.revision() >= BUMP_MIN)) {
                kept.add(snapshot);
                kept.add(snapshot.index());
            }
            nextRevision = snapshot.revision();
        }
        return kept;
    }
}
