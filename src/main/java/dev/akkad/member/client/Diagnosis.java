package dev.akkad.member.client;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.runtime.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** What a member can say about itself. Nothing here needs a leader, or checks permissions. Thread-safe. */
public interface Diagnosis {
    Clock clock();

    /** Checks a password against the users as applied here: {@code Response.AuthStatus}, with their revision. */
    void verify(String name, String password, Reply<Outcome> reply);

    /**
     * Asks the peers for new reports. The function judges only by those that have arrived since.
     *
     * @param viewer as in {@link Occupancy}
     */
    Supplier<ClusterView> survey(String viewer);

    /** Is empty until the state is whole. */
    Optional<Occupancy> occupancy(String viewer);

    /** Known from the start, if the data directory records it. */
    Lineage lineage();

    BackupState backup();

    AutopilotStatus autopilot();
}
