package dev.akkad.tools.backup.run;

import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Retention;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** This process's right to write to its target and to delete there, as the {@link TargetRecord} has it. Thread-safe. */
final class Tenure {
    private record Grant(TargetRecord record, Origin owner, Retention retention) {}

    private final Run run;
    private final CountDownLatch granted = new CountDownLatch(1);
    private volatile @Nullable Grant grant;

    Tenure(Run run) {
        this.run = run;
    }

    /**
     * Records the owner and this process's flags. Call when every check has passed, and before anything else is
     * written. Returns false if the record has changed since those checks.
     */
    synchronized boolean claim(TargetRecord found, Catalog catalog, Origin owner, long generation) throws IOException {
        run.heartbeats.follow(catalog.heartbeats());
        Retention retention = found.retention(run.settings.retention(), catalog, run.clocks.now());
        TargetRecord wanted = found.withOwner(owner, generation)
                .withRecipients(run.repository.recipients(), run.settings.hasTwoRecipientFlags());
        Optional<TargetRecord> stored;
        try {
            stored = found.replace(
                    run.repository.storage(), run.settings.deletes() ? wanted.withRetention(retention) : wanted);
        } catch (IOException e) {
            grant(new Grant(found, owner, retention)); // on full storage, retention has to go first
            throw e;
        }
        if (stored.isPresent()) {
            if (!stored.get().retention().equals(found.retention())) {
                run.workspace.log("the target now records " + retention
                        + found.retention()
                                .map(before -> ", in place of " + before)
                                .orElse(""));
            }
            grant(new Grant(stored.get(), owner, retention));
        }
        return stored.isPresent();
    }

    private void grant(Grant next) {
        grant = next;
        granted.countDown();
    }

    boolean wasGranted() {
        return grant != null;
    }

    void await() throws InterruptedException {
        granted.await();
    }

    boolean await(Duration limit) throws InterruptedException {
        return granted.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Call after {@link #await}. */
    Retention retention() {
        return Objects.requireNonNull(grant).retention();
    }

    /** Follows what other processes have recorded, and ends this one if that leaves it no right to write. */
    synchronized void renew() throws IOException, Failure {
        Grant held = grant;
        Storage storage = run.repository.storage();
        if (held == null || !held.record().isOutdated(storage)) {
            return;
        }
        Catalog catalog = run.listing.refresh();
        TargetRecord found = TargetRecord.read(storage, catalog);
        requireOwnRecipients(found);
        Optional<Origin> other = new Ownership(catalog, found, held.owner()).otherOwner();
        if (other.isPresent()) {
            throw new IOException(storage + " now belongs to cluster " + other.get());
        }
        // Once another process has shortened the retention, one without flags would do so again and again.
        Retention recorded = found.retention().orElse(held.retention());
        Retention own = run.settings.retention().orElse(recorded).atLeast(recorded);
        grant = new Grant(
                own.equals(recorded)
                        ? found
                        : found.replace(storage, found.withRetention(own)).orElse(found),
                held.owner(),
                own);
    }

    /** Two processes with other recipients would each take the other's objects for another history. */
    void requireOwnRecipients(TargetRecord found) throws Failure {
        Grant held = grant;
        run.requireNoDowngrade(found.recipients());
        if (held != null
                && found.recipients() != 0
                && found.recipients() != held.record().recipients()
                && found.recipients() != run.repository.recipients().id()) {
            throw outdatedRecipients(found);
        }
    }

    Failure outdatedRecipients(TargetRecord found) {
        return Failure.error("another process has changed the recipients of "
                        + run.repository.storage() + " to "
                        + String.join("..., ", found.abbreviationsOf(found.recipients())) + "...")
                .withHint("akkadctl: give all processes the same recipients");
    }
}
