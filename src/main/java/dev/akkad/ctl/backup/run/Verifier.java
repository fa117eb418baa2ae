package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Catalog;
import dev.akkad.ctl.backup.Name;
import dev.akkad.ctl.backup.Name.Kind;
import dev.akkad.ctl.backup.Replay;
import dev.akkad.ctl.backup.Verification;
import dev.akkad.ctl.client.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Verifies what has been stored since the last verification, and marks the newest snapshot if it is sound. */
final class Verifier {
    private static final Duration PAUSE_AFTER_DAMAGE = Duration.ofHours(1);

    private final Run run;
    private final Runnable requestSnapshot;
    private Deadline pause = Deadline.after(Duration.ZERO);
    private boolean hasFoundDamage;

    Verifier(Run run, Runnable requestSnapshot) {
        this.run = run;
        this.requestSnapshot = requestSnapshot;
    }

    void verifyIfDue() throws IOException {
        if (!pause.isOver() || !isDue(run.listing().recent())) {
            return;
        }
        Catalog catalog = run.listing().refresh(); // another program may have done it
        if (isDue(catalog)) {
            verify(catalog, catalog.all(Kind.SNAPSHOT).last());
        }
    }

    private boolean isDue(Catalog catalog) {
        return catalog.newest(Kind.SNAPSHOT).isPresent()
                && catalog.newest(Kind.VERIFIED)
                        .map(marker -> Listing.hasPassed(run.settings().verifyInterval(), marker.marked()))
                        .orElse(true);
    }

    private void verify(Catalog catalog, Name newest) throws IOException {
        Name first = catalog.newest(Kind.VERIFIED)
                .map(Name::snapshot)
                .orElse(catalog.all().first());
        Verification.Result result = Verification.from(first, new Replay(run.repository(), catalog, run.workspace()));
        result.damage().forEach(damage -> run.workspace().log("verification failed: " + damage));
        hasFoundDamage |= !result.damage().isEmpty();
        run.metrics().verified(result);
        if (result.sound().contains(newest)) {
            run.repository().mark(newest.marker(Kind.VERIFIED, Instant.now()));
            run.workspace().log("verified the snapshot of revision " + newest.revision() + "; " + result.summary());
            run.listing().refresh();
        } else {
            requestSnapshot.run();
            pause = Deadline.after(run.settings().verifyInterval()).within(PAUSE_AFTER_DAMAGE);
        }
    }

    boolean hasFoundDamage() {
        return hasFoundDamage;
    }
}
