package dev.akkad.tools.backup.run;

import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Spans;
import dev.akkad.tools.backup.Verification;
import dev.akkad.tools.client.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Verifies what has been stored since the last verification, and marks the newest snapshot if it is sound.
 * Encrypted objects are verified as they are stored; of those it only checks that they still form a whole. */
final class Verifier {
    private static final Duration PAUSE_AFTER_DAMAGE = Duration.ofHours(1);

    private final Run run;

    private Deadline pause = Deadline.after(Duration.ZERO);
    private boolean hasFoundDamage;

    Verifier(Run run) {
        this.run = run;
    }

    void verifyIfDue() throws IOException {
        if (pause.isOver() && !run.repository.recipients().isEmpty()) {
            checkHeaders();
        }
        if (!pause.isOver() || !run.repository.recipients().isEmpty() || !isDue(run.listing.recent())) {
            return;
        }
        Catalog catalog = run.listing.refresh(); // another program may have done it
        if (isDue(catalog)) {
            verify(catalog, catalog.all(Kind.SNAPSHOT).last());
        }
    }

    private boolean isDue(Catalog catalog) {
        // All markers of that snapshot, because one that a clock has stamped ahead stays the newest.
        Name verified = catalog.newest(Kind.VERIFIED).map(Name::snapshot).orElse(Name.start(1));
        return hasCurrentSnapshot(catalog)
                && catalog.all(Kind.VERIFIED).tailSet(verified).stream()
                        .allMatch(marker -> run.clocks.hasPassed(run.settings.verifyInterval(), marker.marked()));
    }

    private void verify(Catalog catalog, Name newest) throws IOException {
        Name first = catalog.newest(Kind.VERIFIED)
                .map(Name::snapshot)
                .orElse(catalog.all().first());
        Verification.Result result = Verification.from(first, new Replay(run.repository, catalog, run.workspace));
        report(result.damage());
        if (result.sound().contains(newest)) {
            run.repository.mark(newest.marker(Kind.VERIFIED, run.clocks.now()));
            run.workspace.log("verified the snapshot of revision " + newest.revision() + "; " + result.summary());
            run.listing.refresh();
        } else {
            run.requestSnapshot();
            pause = Deadline.after(run.settings.verifyInterval()).within(PAUSE_AFTER_DAMAGE);
        }
    }

    private static boolean hasCurrentSnapshot(Catalog catalog) {
        return catalog.newest(Kind.SNAPSHOT, catalog.newestGeneration()).isPresent();
    }

    /** Of the objects that the newest revision needs. */
    private void checkHeaders() throws IOException {
        if (hasCurrentSnapshot(run.listing.recent())) {
            Catalog all = run.listing.refresh();
            Catalog needed = all.from(all.all(Kind.SNAPSHOT).last());
            Spans found = Spans.ofPart(run.repository, needed, run.workspace);
            List<String> damage = new ArrayList<>(found.damage());
            damage.addAll(found.archived());
            long reached = found.spans().isEmpty() ? 0 : found.spans().get(0).last();
            if (damage.isEmpty()
                    && needed.newest(Kind.CHANGES)
                            .filter(last -> last.revision() > reached)
                            .isPresent()) {
                damage.add("generation " + needed.newestGeneration() + " lacks the changes after revision " + reached);
            }
            report(damage);
            if (!damage.isEmpty()) {
                run.requestSnapshot();
            }
            pause = Deadline.after(run.settings.verifyInterval()).within(PAUSE_AFTER_DAMAGE);
        }
    }

    private void report(List<String> damage) {
        damage.forEach(finding -> run.workspace.log("verification failed: " + finding));
        hasFoundDamage |= !damage.isEmpty();
        run.metrics.verified(damage.size());
    }

    boolean hasFoundDamage() {
        return hasFoundDamage;
    }
}
