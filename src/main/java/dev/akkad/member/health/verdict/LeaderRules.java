package dev.akkad.member.health.verdict;

import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Whether every member has a leader, and keeps it. */
record LeaderRules(ClusterView seen) {
    private static final int RESTLESS_ELECTIONS = 3;

    List<Optional<Finding>> findings() {
        return List.of(noLeader(), notServing(), restless());
    }

    private boolean isLeaderless(MemberReport report) {
        return report.leaderlessMillis() > seen.electionMillis();
    }

    private Optional<Finding> noLeader() {
        if (!isLeaderless(seen.own()) || seen.waitsForPair() || new ReachRules(seen).lacksMajority()) {
            return Optional.empty();
        }
        String self = seen.self().name();
        List<String> because = new ArrayList<>();
        because.add("%s hears %d of the %d voting members, which is enough for an election."
                .formatted(self, seen.votersHeard(), seen.voters()));
        Optional<String> elsewhere =
                seen
                        .reporting(report -> report.leader() != 0
                                && report.leader() != seen.self().id())
                        .stream()
                        .map(member -> seen.name(member.reported().leader()))
                        .findFirst();
        elsewhere.ifPresent(leader -> because.add("Others follow " + leader + "."));
        for (MemberView member : seen.reporting(report -> !report.stalls().isEmpty())) {
            because.add(
                    member.name() + " in the last minute: " + member.reported().stalls() + ".");
        }
        String advice = elsewhere
                .map(leader ->
                        "Look at the network between " + self + " and " + leader + ". Clients can use the others.")
                .orElse("Elections fail when disks, processors or the network are slower than the election time-out of "
                        + Words.span(seen.electionMillis()) + ".");
        return Optional.of(new Finding(
                Kind.NO_LEADER,
                self + " knows no leader, and every write goes through the leader.",
                seen.now() - seen.own().leaderlessMillis(),
                List.of(seen.self()),
                because,
                List.of(Advice.of(advice), ReachRules.STALE_READS)));
    }

    private Optional<Finding> notServing() {
        List<MemberView> members = seen.members(member -> member.isAwaited() && !member.isVoter()
                || member.reports(report ->
                        report.starting() || isJoining(report) || isLeaderless(report) && !isLeaderless(seen.own())));
        return Finding.about(
                members,
                Kind.NOT_SERVING,
                Words.subject(members, "takes", "take") + " no writes.",
                member -> member.name()
                        + (member.isAwaited()
                                ? " is a learner that has not answered yet."
                                : whyNotServing(member.reported())),
                Advice.of("If this lasts, read the log there, and look at the network to the leader."));
    }

    /** It refuses its clients, and the cluster has a voter fewer than its operator counts on. */
    private boolean isJoining(MemberReport report) {
        return seen.hasAutopilot() && report.role().equals("learner") && !report.replica();
    }

    private String whyNotServing(MemberReport report) {
        if (report.starting()) {
            return " is starting.";
        }
        return isLeaderless(report) ? " knows no leader." : " is a learner until autopilot promotes it.";
    }

    private Optional<Finding> restless() {
        return seen.reporting(report -> report.elections() >= RESTLESS_ELECTIONS).stream()
                .max(Comparator.comparingLong(member -> member.reported().elections()))
                .map(this::restless);
    }

    private Finding restless(MemberView witness) {
        List<ClusterView.Election> own = seen.elections();
        List<String> because = new ArrayList<>();
        because.add("Planned transfers do not count.");
        for (ClusterView.Election election : own.subList(Math.max(0, own.size() - RESTLESS_ELECTIONS), own.size())) {
            String cause =
                    election.cause().isEmpty() ? "" : "; on " + seen.self().name() + ": " + election.cause();
            because.add("Term %d began %s ago%s."
                    .formatted(election.term(), Words.span(seen.now() - election.at()), cause));
        }
        return Finding.of(
                        Kind.RESTLESS,
                        "The leader changed " + witness.reported().elections()
                                + " times in ten minutes; writes pause each time.",
                        because,
                        Advice.of("Look for crashes, slow disks, long pauses or a lossy network."))
                .withSince(own.isEmpty() ? 0 : own.get(0).at());
    }
}
