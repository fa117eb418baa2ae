package dev.akkad.member.health.verdict;

import dev.akkad.member.peer.codec.MemberReport;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One member, as the judging member sees it.
 *
 * @param endpoint its first client URL; empty = it has never started
 * @param heardAt its last answer to a ping; 0 = never
 * @param isAwaited whether it has never answered, but has been pinged only for a few seconds
 * @param isTooOld whether it is refused for its release, and therefore not heard
 * @param report the last that it sent, however old; null = none
 * @param isCurrent whether it is heard, and that report is recent enough to be judged
 * @param behind entries that were committed a second before that report, and not applied in it
 * @param isLate whether some of them were committed {@link MemberReport#STUCK_MILLIS} before it
 */
public record MemberView(
        long id,
        String name,
        String endpoint,
        boolean isVoter,
        boolean isHeard,
        long heardAt,
        boolean isAwaited,
        boolean isTooOld,
        long roundTripMicros,
        @Nullable MemberReport report,
        long reportAgeMillis,
        boolean isCurrent,
        long behind,
        boolean isLate) {
    private static final long FRESH_MILLIS = 2500;

    /** Whether its report is of the last two rounds. */
    public boolean isFresh() {
        return isCurrent && reportAgeMillis <= FRESH_MILLIS;
    }

    /** False without a current report. */
    boolean reports(Predicate<MemberReport> condition) {
        return isCurrent && condition.test(reported());
    }

    /** For a member that is known to have a report. */
    MemberReport reported() {
        return Objects.requireNonNull(report);
    }

    /** Whether it counts towards a majority, and could take a command. */
    boolean isWorkingVoter() {
        return isVoter && isHeard && !reports(report -> report.stuck() || report.starting());
    }

    String hexId() {
        return Long.toHexString(id);
    }
}
