package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.bench.compare.load.IncidentLoad;
import java.io.IOException;
import java.util.List;

/** Go clients that know all members. A restart of one may cost them only the calls that were in flight there. */
final class Bystanders {
    /** Of 160 calls a second, on a machine that may stall. */
    private static final int IN_FLIGHT_MAX = 60;

    private final Site site;

    Bystanders(Site site) {
        this.site = site;
    }

    void feelNothingOf(Runnable restart) {
        String root = site.resolve("prod/admin").toString();
        try (IncidentLoad load = new IncidentLoad(site.goLoad(), site.urls(), root)) {
            restart.run();
            IncidentLoad.Impact impact = load.finish();
            Violations.log("  " + impact);
            assertThat(impact.failed()).as("failed calls: %s", impact).isEmpty();
            assertThat(impact.inFlight()).as("calls in flight: %s", impact).isLessThanOrEqualTo(IN_FLIGHT_MAX);
            assertThat(List.of(impact.endedWatches(), impact.endedSessions(), impact.lostLocks()))
                    .as("what has ended: %s", impact)
                    .containsOnly(0);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
