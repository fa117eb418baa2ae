package dev.akkad.page;

import dev.akkad.machine.Response;
import dev.akkad.machine.StandbyState;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.member.node.MemberReports;
import dev.akkad.member.state.PeerReports;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a verdict follows from. Times are milliseconds of this member's wall clock.
 *
 * @param peers every other member
 * @param leaderlessSince when it last lost a leader, or started; 0 = it knows one
 * @param elections the changes of leader in the last ten minutes
 * @param slowWatchersSince since when some watcher has been behind without a break; 0 = none is
 */
record Situation(
        long now,
        long electionMillis,
        Sighting self,
        List<Sighting> peers,
        List<Response.AlarmMember> alarms,
        long leaderlessSince,
        List<Election> elections,
        long slowWatchersSince,
        StandbyState.Mode mode) {

    /**
     * One member, as this one sees it.
     *
     * @param heardAt its last answer to a ping; 0 = never
     * @param isOlder whether it answers pings but its release sends no report
     * @param report the last that it sent, however old; null = none
     * @param isFresh whether that report is of the last two rounds
     * @param behind committed entries that it has not applied
     * @param stuckSince since when it has had work and finished none; 0 = it is not stuck
     */
    record Sighting(
            long id,
            String name,
            boolean isVoter,
            boolean isHeard,
            long heardAt,
            boolean isOlder,
            long roundTripMicros,
            @Nullable MemberReport report,
            long reportAgeMillis,
            boolean isFresh,
            long behind,
            long stuckSince) {

        /** Spans the interval between reports, or verdicts would come and go while nobody looks. */
        Optional<MemberReport> current() {
            return isHeard && reportAgeMillis <= PeerReports.CURRENT_MILLIS
                    ? Optional.ofNullable(report)
                    : Optional.empty();
        }
    }

    /** @param cause what held this member up before it; empty = nothing */
    record Election(long at, long leader, String cause) {}

    MemberReport own() {
        return Objects.requireNonNull(self.report());
    }

    Stream<Sighting> all() {
        return Stream.concat(Stream.of(self), peers.stream());
    }

    /** The id in hexadecimal, if it names no member. */
    String name(long id) {
        return all().filter(member -> member.id() == id)
                .map(Sighting::name)
                .findFirst()
                .orElse(Long.toHexString(id));
    }

    /** The peers that have reached {@code silent} since this member lost it. */
    List<Sighting> reaching(Sighting silent) {
        // A report counts a member as heard for a while after its last answer, and members ping at different times.
        long lostAt = silent.heardAt() + 2 * MemberReports.HEARD_MILLIS;
        return peers.stream()
                .filter(peer -> now - peer.reportAgeMillis() > lostAt)
                .filter(peer -> peer.current()
                        .filter(report -> report.heard().contains(silent.id()))
                        .isPresent())
                .toList();
    }

    long voters() {
        return all().filter(Sighting::isVoter).count();
    }

    long votersHeard() {
        return all().filter(member -> member.isVoter() && member.isHeard()).count();
    }

    long quorum() {
        return voters() / 2 + 1;
    }

    List<Sighting> silentVoters() {
        return peers.stream().filter(peer -> peer.isVoter() && !peer.isHeard()).toList();
    }
}
