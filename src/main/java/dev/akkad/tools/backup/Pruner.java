package dev.akkad.tools.backup;

import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.print.Sizes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Deletes what {@link Retention} no longer keeps, and the uploads of killed programs. */
public record Pruner(Repository repository, Retention retention) {
    public static final Duration STALE_UPLOAD = Duration.ofMinutes(10);

    /** What is to be deleted, oldest first. */
    public record Plan(Catalog catalog, Optional<Name> horizon, List<Name> expired) {
        public String summary() {
            return expired.size() + ", " + Sizes.text(catalog.bytes(expired));
        }
    }

    public void abortUploads(Instant now) throws IOException {
        repository
                .storage()
                .abortUploads(now.minus(STALE_UPLOAD), name -> Name.parse(name).isPresent());
    }

    /** A generation's last one stays with its changes, because it says where they end. */
    public void deleteOldHeartbeats(Catalog catalog, Instant now) throws IOException {
        Map<Long, Heartbeat> last = new HashMap<>();
        catalog.heartbeats().forEach(beat -> last.put(beat.generation(), beat));
        for (Heartbeat beat : catalog.heartbeats()) {
            boolean isNeeded =
                    beat.equals(last.get(beat.generation())) && !catalog.isPruned(Name.start(beat.generation() + 1));
            if (!isNeeded && beat.time().isBefore(now.minus(STALE_UPLOAD))) {
                repository.storage().delete(beat.toString());
            }
        }
    }

    /** @param catalog a fresh one, which has the newest pins */
    public Plan plan(Catalog catalog, Instant now) throws IOException {
        Optional<Name> horizon = retention.horizon(catalog, now);
        List<Name> expired = new ArrayList<>();
        if (horizon.isPresent()) {
            startOfOtherKey(catalog, horizon.get()).ifPresent(expired::add);
            expired.addAll(retention.expired(catalog, horizon.get()));
        }
        return new Plan(catalog, horizon, expired);
    }

    /** A start holds one revision for as long as its generation lasts, which may since have changed its recipients. */
    private Optional<Name> startOfOtherKey(Catalog catalog, Name horizon) throws IOException {
        Name start = Name.start(horizon.generation());
        try {
            boolean isReplaced = catalog.all().contains(start)
                    && catalog.newest(Kind.CHANGES, horizon.generation()).isPresent();
            return isReplaced
                            && repository.header(horizon).getRecipients()
                                    != repository.header(start).getRecipients()
                    ? Optional.of(start)
                    : Optional.empty();
        } catch (DamagedException e) {
            return Optional.empty(); // a verification reports it
        }
    }

    public void carryOut(Plan plan, Instant now) throws IOException {
        Name horizon = plan.horizon().orElse(null);
        try {
            // The marker tells a verification that the objects are not lost.
            if (horizon != null && !plan.catalog().isMarkedPruned(horizon)) {
                repository.mark(horizon.marker(Kind.PRUNED, now));
            }
        } finally { // full storage may refuse even the marker; the next attempt writes it
            for (Name name : plan.expired()) {
                repository.storage().delete(name.toString());
            }
        }
    }

    /** By the names alone, so that a running backup lists again only when there is work. */
    public boolean isDue(Catalog catalog, Instant now) {
        return retention
                .horizon(catalog, now)
                .filter(horizon -> !catalog.isMarkedPruned(horizon)
                        || !retention.expired(catalog, horizon).isEmpty())
                .isPresent();
    }
}
