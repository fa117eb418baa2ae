package dev.akkad.member.consensus.pair;

import dev.akkad.raft.PairView;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * All that the {@link PairRules} decide on. Times are in election time-outs, without this member's own pauses.
 *
 * <p>The view is newer than the reports and the check. So what they know beyond it is really missing here.
 *
 * @param now the time since the start
 * @param own what this member reports
 * @param reports the last one of each other member, however old
 * @param check of the witness, for the membership in the view
 * @param seesPeer whether its witness holds the last token of its peer, if that has named any
 */
record Facts(
        double now,
        PairView view,
        PairReport own,
        Map<Long, Heard> reports,
        Belonging belonging,
        Check check,
        boolean seesPeer,
        Outage outage) {

    record Heard(PairReport report, double at) {}

    enum Belonging {
        MEMBER,
        /** The peer announces another history. */
        CONTESTED,
        FORCED_OUT,
        REMOVED
    }

    /** The peer's last report, if that is about the same change. */
    Optional<PairReport> lastOfPeer() {
        return Optional.ofNullable(reports.get(view.peer()))
                .map(Heard::report)
                .filter(peer -> peer.changeIndex() == own.changeIndex());
    }

    /** Empty if the peer is silent. */
    Optional<PairReport> peer() {
        return currentOf(view.peer());
    }

    Optional<PairReport> currentOf(long member) {
        return member == view.self()
                ? Optional.of(own)
                : Optional.ofNullable(reports.get(member))
                        .filter(heard -> now - heard.at() < 1)
                        .map(Heard::report);
    }

    boolean isAnyReport(Predicate<PairReport> condition) {
        return reports.values().stream().map(Heard::report).anyMatch(condition);
    }

    double outageLength() {
        return now - outage.since();
    }
}
