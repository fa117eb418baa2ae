package dev.akkad.member.health.verdict;

import dev.akkad.member.health.meter.Guard;
import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import java.util.List;
import java.util.Optional;

/** Safeguards that are not in force while the member goes on. */
record GuardRules(ClusterView seen) {
    List<Optional<Finding>> findings() {
        return List.of(
                withoutAuth(),
                finding(
                        Kind.PEER_PORT_OPEN,
                        Guard.PEER_URLS.bit(),
                        "Anybody who reaches the peer port of %s can act as a member.",
                        "%s has TLS settings for that port, but also listens without TLS.",
                        "Finish turning TLS on, as docs/deploy/security.md says, or remove those settings."),
                finding(
                        Kind.TLS_NOT_RELOADED,
                        Guard.CLIENT_TLS.bit() | Guard.PEER_TLS.bit(),
                        "A change of the TLS files is not in force on %s.",
                        "%s cannot use a key, certificate, authority or revocation list, and keeps the previous one.",
                        "Correct the file that the member's log names. It is reloaded without a restart."),
                finding(
                        Kind.AUDIT_FAILING,
                        Guard.AUDIT_LOG.bit(),
                        "Calls to %s go unrecorded.",
                        "%s cannot write its audit log.",
                        "Free or repair the disk of --audit-log. The newest 16 MiB of lines wait in memory."),
                finding(
                        Kind.LIMITS_REJECTED,
                        Guard.CLIENT_LIMITS.bit(),
                        "A change of the limits is not in force on %s.",
                        "%s cannot use its --client-limits, and keeps the former rules.",
                        "Correct the line that the member's log names. Until then, the member could not start again."));
    }

    private Optional<Finding> withoutAuth() {
        return Finding.about(
                failing(Guard.INITIAL_AUTH.bit()),
                Kind.NO_AUTH,
                "Every client may read and change everything.",
                member -> member.name() + " has initial-auth, but authentication is off.",
                Advice.of(
                        "Give each client a user and a role. Then add root, unless it exists, and turn it on:",
                        seen.command("user add root --no-password"),
                        seen.command("user grant-role root root"),
                        seen.command("auth enable")),
                Advice.of("To leave it open, run akkadctl auth disable as root, or remove that setting."));
    }

    private List<MemberView> failing(long guards) {
        return seen.reporting(report -> (report.failedGuards() & guards) != 0);
    }

    private Optional<Finding> finding(Kind kind, long guards, String headline, String reason, String advice) {
        List<MemberView> members = failing(guards);
        return Finding.about(
                members,
                kind,
                headline.replace("%s", Words.names(members)),
                member -> reason.replace("%s", member.name()),
                Advice.of(advice));
    }
}
