package dev.akkad.ctl.backup;

import dev.akkad.ctl.backup.Name.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what to delete. It spares the newest verified snapshot and everything after it.
 *
 * @param changes how far back every revision stays restorable
 * @param days for how many days (UTC) the last snapshot stays. Only days with a snapshot count, so neither a long
 *     pause nor a wrong clock empties the backup
 */
public record Retention(Duration changes, int days) {
    /** The oldest snapshot whose changes stay; empty if nothing may be deleted. */
    public Optional<Name> horizon(Catalog catalog, Instant now) {
        NavigableSet<Name> snapshots = catalog.all(Kind.SNAPSHOT);
        return catalog.newest(Kind.VERIFIED)
                .map(Name::snapshot)
                .filter(snapshots::contains)
                .flatMap(verified -> snapshots.headSet(verified, true).descendingSet().stream()
                        .filter(snapshot -> !snapshot.time().isAfter(now.minus(changes)))
                        .findFirst());
    }

    /** Oldest first. */
    public List<Name> expired(Catalog catalog, Name horizon) {

        Set<Name> kept = new HashSet<>(catalog.changesAfter(horizon, horizon.revision() + 1));
        kept.add(Name.start(horizon.generation()));
        kept.addAll(daily(catalog));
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
            boolean isLastOfDay = seen.add(LocalDate.ofInstant(snapshot.time(), ZoneOffset.UTC));
            if (seen.size() <= days && (isLastOfDay || nextRevision < snapshot.revision())) {
                kept.add(snapshot);
                kept.add(snapshot.index());
            }
            nextRevision = snapshot.revision();
        }
        return kept;
    }
}
