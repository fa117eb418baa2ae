package dev.akkad.member.health.verdict;

import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Who answers whom. */
final class ReachRules {
    static final Advice STALE_READS = Advice.of("Reads that accept old data (--consistency=s) still work here.");

    /** Pings go once a second, so members that fell silent together were last heard up to that far apart. */
    private static final long TOGETHER_MILLIS = 1200;

    private static final Advice LOST_FOR_GOOD =
            Advice.of("Only if their disks are lost for good, follow docs/repair/lost-data.md.");

    private final ClusterView seen;
    private final String self;
    private final List<MemberView> silentVoters;

    ReachRules(ClusterView seen) {
        this.seen = seen;
        this.self = seen.self().name();
        this.silentVoters = seen.members(member -> seen.votes(member) && !member.isHeard());
    }

    List<Optional<Finding>> findings() {
        if (seen.waitsForPair()) {
            return List.of(learnerGone());
        }
        return List.of(lacksMajority() ? noMajority() : memberGone(), learnerGone(), linkDown());
    }

    /** Another leader that is heard has a majority of its own, or soon steps down. */
    boolean lacksMajority() {
        boolean follows =
                seen.hearsLeader() && seen.own().leader() != seen.self().id();
        return !follows && !silentVoters.isEmpty() && seen.votersHeard() < seen.quorum();
    }

    private Optional<Finding> noMajority() {
        List<MemberView> heard =
                seen.peers().stream().filter(MemberView::isHeard).toList();
        LongSummaryStatistics times = lastAnswers(silentVoters);
        boolean isTogether =
                times.getCount() > 1 && times.getMin() > 0 && times.getMax() - times.getMin() <= TOGETHER_MILLIS;
        String advice = isTogether && !areRunning(silentVoters)
                ? Words.names(silentVoters) + " fell silent at the same moment: look at the network of " + self
                        + " first, then at whether they run."
                : remedy(silentVoters) + " Writes resume by themselves.";
        String headline = "%s hears %s. %s"
                .formatted(self, heard.isEmpty() ? "nobody" : "only " + Words.names(heard), needOfWrite());
        return Finding.about(
                        silentVoters,
                        Kind.NO_MAJORITY,
                        headline,
                        this::lastHeard,
                        Advice.of(advice),
                        STALE_READS,
                        seen.isPair() ? FailoverRules.BEFORE_FORCING : LOST_FOR_GOOD)
                .map(finding -> finding.withSince(times.getMax()));
    }

    private String needOfWrite() {
        if (!seen.isPair()) {
            return "A write needs %d of the %d voting members.".formatted(seen.quorum(), seen.voters());
        }
        return seen.survivor()
                .map(survivor -> "A write needs " + survivor.name() + ", which has gone on alone.")
                .orElse("A write needs both members of the pair, until one of them has taken over.");
    }

    private Optional<Finding> memberGone() {
        return gone(
                silentVoters, Kind.MEMBER_GONE, outlook(), "Only if its disk is lost, replace it:", "member replace");
    }

    private Optional<Finding> learnerGone() {
        List<MemberView> silent = seen.members(member -> !member.isVoter() && !member.isHeard() && !member.isAwaited());
        return gone(
                silent,
                Kind.LEARNER_GONE,
                "Writes do not depend on learners.",
                "If it will not return, remove it:",
                "member remove");
    }

    private Optional<Finding> gone(List<MemberView> silent, Kind kind, String outlook, String condition, String verb) {
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        List<Advice> advice = new ArrayList<>(List.of(Advice.of(remedy(silent))));
        List<MemberView> stopped = silent.stream()
                .filter(member -> !member.isTooOld() && reaching(member).isEmpty())
                .toList();
        if (!stopped.isEmpty() && !lacksMajority()) {
            advice.add(new Advice(condition, seen.commandForEach(stopped, verb)));
        }
        return Optional.of(new Finding(
                kind,
                Words.subject(silent, "does", "do") + " not answer. " + outlook,
                lastAnswers(silent).getMin(),
                silent,
                silent.stream().map(this::lastHeard).toList(),
                advice));
    }

    private String outlook() {
        if (!seen.hearsLeader()) {
            return "Writes wait for the election of a leader.";
        }
        if (seen.votersHeard() < seen.quorum()) {
            return "Writes work as long as the leader hears a majority, which " + self + " does not.";
        }
        long spare = seen.members(MemberView::isWorkingVoter).size() - seen.quorum();
        if (spare < 0) {
            return "Too few of the others are working.";
        }
        return spare == 0
                ? "A majority remains, but one more failure would stop all writes."
                : "The cluster tolerates " + Words.count(spare, "more failure.", "more failures.");
    }

    private Optional<Finding> linkDown() {
        List<MemberView> cut = seen.peers().stream()
                .filter(peer -> !unreachedBy(peer).isEmpty())
                .toList();
        return Finding.about(
                cut,
                Kind.LINK_DOWN,
                "Some running members do not reach each other.",
                peer -> peer.name() + " gets no answer from " + Words.names(unreachedBy(peer)) + ".",
                Advice.of("Look at the network, firewalls and peer certificates between them."));
    }

    private List<MemberView> unreachedBy(MemberView peer) {
        if (!peer.reports(report -> !report.starting() && report.heard().size() < MemberReport.HEARD_MAX)) {
            return List.of();
        }
        return seen.members(other -> other.id() != peer.id()
                && other.isCurrent()
                && !peer.reported().heard().contains(other.id()));
    }

    private static LongSummaryStatistics lastAnswers(List<MemberView> silent) {
        return silent.stream().mapToLong(MemberView::heardAt).summaryStatistics();
    }

    private String lastHeard(MemberView peer) {
        if (peer.isTooOld()) {
            return peer.name() + " runs a release before 0.3.0, which " + self + " refuses.";
        }
        List<MemberView> others = reaching(peer);
        String own = peer.heardAt() == 0
                ? peer.name() + " has not answered since " + self + " started."
                : peer.name() + " last answered " + Words.span(seen.now() - peer.heardAt()) + " ago.";
        return others.isEmpty() ? own : own + " It still answers " + Words.names(others) + ".";
    }

    private String remedy(List<MemberView> silent) {
        if (silent.stream().anyMatch(MemberView::isTooOld)) {
            return "Take every member to 0.3.0 first, or stop all members and start them on this release.";
        }
        return areRunning(silent)
                ? "Other members reach " + Words.names(silent) + ": fix the network from " + self + " to there."
                : "Start " + Words.names(silent) + ", or fix the network in between.";
    }

    private boolean areRunning(List<MemberView> silent) {
        return silent.stream().noneMatch(peer -> reaching(peer).isEmpty());
    }

    /** The peers that have reached {@code silent} since this member lost it. */
    private List<MemberView> reaching(MemberView silent) {
        // A report counts a member as heard for a while after its last answer, and members ping at different times.
        long lostAt = silent.heardAt() + 2 * MemberReport.HEARD_MILLIS;
        return seen.peers().stream()
                .filter(peer -> seen.now() - peer.reportAgeMillis() > lostAt)
                .filter(peer -> peer.reports(report -> report.heard().contains(silent.id())))
                .toList();
    }
}
