package dev.akkad.member.health.verdict;

import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What keeps a member from joining or from being repaired, now or the next time. */
record AutopilotRules(ClusterView seen) {
    /** Longer than the default grace period and a comparison of hashes. */
    private static final long WAIT_MILLIS_MIN = 30_000;

    List<Optional<Finding>> findings() {
        return List.of(otherHistories(), waiting(), filesAside(), noCredentials(), paused());
    }

    private Optional<Finding> otherHistories() {
        Map<Long, Long> others = seen.otherHistories();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        List<String> because = new ArrayList<>(List.of("%s has history %x."
                .formatted(seen.self().name(), seen.lineage().id())));
        others.forEach((peer, history) -> because.add("%s has history %x.".formatted(seen.name(peer), history)));
        return Optional.of(new Finding(
                Kind.OTHER_HISTORY,
                "The data of "
                        + Words.list(others.keySet().stream().map(seen::name).toList())
                        + " are of another founding, restore or forcing. The two sides ignore each other.",
                0,
                seen.members(member -> others.containsKey(member.id())),
                because,
                List.of(Advice.of("Decide which history is the right one, and stop the members of the other."
                        + " Start them on their own data of the right history, or remove them and add them again"
                        + " with empty directories and --initial-cluster-state=existing."))));
    }

    private Optional<Finding> waiting() {
        List<MemberView> members = seen.reporting(report -> report.autopilotWaitMillis() >= WAIT_MILLIS_MIN);
        return Finding.about(
                        members,
                        Kind.AUTOPILOT_WAITS,
                        "Autopilot cannot go on with a join, a repair or a promotion.",
                        member ->
                                "On " + member.name() + ": " + member.reported().autopilotWait() + ".",
                        Advice.of("Remove the reason. Autopilot then goes on by itself."))
                .map(finding -> finding.withSince(seen.since(members, MemberReport::autopilotWaitMillis)));
    }

    private Optional<Finding> filesAside() {
        return Finding.about(
                seen.reporting(MemberReport::filesAside),
                Kind.FILES_ASIDE,
                "Autopilot has rebuilt a member, and cannot rebuild it again while its old files are there.",
                member -> "The data directory of " + member.name() + " holds member.damaged.",
                Advice.of("Read the reason in member.damaged/damaged, and check the disk. If the member had founded"
                        + " a cluster of its own, only these files have the writes that it took."
                        + " Then delete member.damaged,"
                        + " or move it elsewhere."));
    }

    private Optional<Finding> noCredentials() {
        return Finding.about(
                seen.reporting(MemberReport::lacksJoinCredentials),
                Kind.NO_JOIN_CREDENTIALS,
                "Authentication is on, so autopilot would refuse a member that has lost its data.",
                member -> member.name() + " has no shared secret, and no verified peer certificate for its peer URL.",
                Advice.of("Give every member the same --autopilot-secret-file, or a certificate for its URL with"
                        + " --peer-client-cert-auth. Restart them one at a time."));
    }

    private Optional<Finding> paused() {
        if (!seen.isAutopilotPaused()) {
            return Optional.empty();
        }
        return Optional.of(Finding.of(
                Kind.AUTOPILOT_PAUSED,
                "An operator has paused autopilot. It replaces, repairs and promotes no member, and ends no alarm.",
                List.of(),
                Advice.of("When the maintenance is over:", seen.command("autopilot resume"))));
    }
}
