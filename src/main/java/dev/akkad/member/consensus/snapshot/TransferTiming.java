package dev.akkad.member.consensus.snapshot;

import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Durations;
import java.time.Duration;

/**
 * How long the two ends of a catch-up wait for each other. Giving up costs a whole store, so they wait long.
 *
 * @param probe silence after which a sender asks what has arrived
 * @param absence silence after which a peer counts as gone
 * @param stall how long a peer that answers heartbeats may make no progress, as while it syncs or loads a large store
 */
public record TransferTiming(Duration probe, Duration absence, Duration stall) {
    /** The interval of progress lines in the log. */
    static final Duration REPORT = Duration.ofSeconds(10);

    private static final Duration ABSENCE_MIN = Duration.ofMinutes(1);
    private static final int ABSENCE_ELECTIONS = 10;
    private static final int STALL_ABSENCES = 10;

    public static TransferTiming of(MemberSettings.Timing timing) {
        Duration elections = Durations.times(timing.electionTimeout(), ABSENCE_ELECTIONS);
        Duration absence = elections.compareTo(ABSENCE_MIN) > 0 ? elections : ABSENCE_MIN;
        return new TransferTiming(
                Durations.half(timing.electionTimeout()), absence, Durations.times(absence, STALL_ABSENCES));
    }
}
