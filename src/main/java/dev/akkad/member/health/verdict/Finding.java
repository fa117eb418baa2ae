package dev.akkad.member.health.verdict;

import dev.akkad.base.Shell;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One thing that holds, in words for somebody who has never seen etcd.
 *
 * @param since when it began; 0 = the view does not tell
 * @param members those that it concerns
 * @param because from what it follows
 */
public record Finding(
        Kind kind, String headline, long since, List<MemberView> members, List<String> because, List<Advice> advice) {
    public enum Severity {
        GOOD,
        WARNING,
        FAILING
    }

    /** The worst first. */
    public enum Kind {
        CORRUPT(Severity.FAILING, "Data differ"),
        STARTING(Severity.FAILING, "Starting"),
        OTHER_HISTORY(Severity.FAILING, "Two histories"),
        WAITING(Severity.FAILING, "Waiting"),
        NO_MAJORITY(Severity.FAILING, "Cannot write"),
        NO_LEADER(Severity.FAILING, "Cannot write"),
        CUTTING_OVER(Severity.FAILING, "Cut-over"),
        NO_SPACE(Severity.FAILING, "Cannot write"),
        HEAP_FULL(Severity.FAILING, "Cannot write"),
        STUCK(Severity.FAILING, "Writes hang"),
        CERTIFICATE_EXPIRED(Severity.FAILING, "Certificate expired"),
        NO_AUTH(Severity.WARNING, "No authentication"),
        ONE_COPY(Severity.WARNING, "One copy"),
        NO_FAILOVER(Severity.WARNING, "No failover"),
        AUTOPILOT_WAITS(Severity.WARNING, "Autopilot waits"),
        MEMBER_GONE(Severity.WARNING, "Member gone"),
        MEMBER_STUCK(Severity.WARNING, "Member stuck"),
        NOT_SERVING(Severity.WARNING, "Member not serving"),
        BEHIND(Severity.WARNING, "Far behind"),
        LINK_DOWN(Severity.WARNING, "Link down"),
        RESTLESS(Severity.WARNING, "Leader keeps changing"),
        SLOW_DISK(Severity.WARNING, "Slow disk"),
        NEAR_QUOTA(Severity.WARNING, "Nearly full"),
        HEAP_NEARLY_FULL(Severity.WARNING, "Heap nearly full"),
        TENANT_NEAR_LIMIT(Severity.WARNING, "Tenant nearly full"),
        BUDGET_FULL(Severity.WARNING, "Clients fill a budget"),
        LEARNER_GONE(Severity.WARNING, "Learner gone"),
        PEER_PORT_OPEN(Severity.WARNING, "Peer port open"),
        TLS_NOT_RELOADED(Severity.WARNING, "TLS files rejected"),
        AUDIT_FAILING(Severity.WARNING, "Audit log fails"),
        LIMITS_REJECTED(Severity.WARNING, "Limits rejected"),
        CERTIFICATE_EXPIRING(Severity.WARNING, "Certificate expires"),
        MISSING_BACKUP(Severity.WARNING, "Backup missing"),
        STALE_BACKUP(Severity.WARNING, "Backup stale"),
        FILES_ASIDE(Severity.WARNING, "Old files kept"),
        NO_JOIN_CREDENTIALS(Severity.WARNING, "Cannot rejoin"),
        AUTOPILOT_PAUSED(Severity.WARNING, "Autopilot paused"),
        LOGINS_WAIT(Severity.WARNING, "Logins wait"),
        SLOW_WATCHER(Severity.WARNING, "Slow watcher"),
        NOT_JUDGED(Severity.WARNING, "Not judged"),
        STANDBY(Severity.GOOD, "Standby"),
        HEALTHY(Severity.GOOD, "Healthy");

        public final Severity severity;
        public final String title;

        Kind(Severity severity, String title) {
            this.severity = severity;
            this.title = title;
        }
    }

    /** @param commands to run in this order */
    public record Advice(String text, List<Command> commands) {
        static Advice of(String text, Command... commands) {
            return new Advice(text, List.of(commands));
        }
    }

    /**
     * A call of {@code akkadctl}.
     *
     * @param arguments separated by spaces; none needs quoting
     * @param endpoints empty = the member that judges, by whichever address the user reaches it
     */
    public record Command(String arguments, List<String> endpoints) {
        /** A variable, because {@code --endpoints} is refused where that variable is exported. */
        public String line(List<String> ownEndpoints) {
            String urls = String.join(",", endpoints.isEmpty() ? ownEndpoints : endpoints);
            return "ETCDCTL_ENDPOINTS=" + Shell.quote(urls) + " akkadctl " + arguments;
        }
    }

    /** One that concerns no member in particular. */
    static Finding of(Kind kind, String headline, List<String> because, Advice... advice) {
        return new Finding(kind, headline, 0, List.of(), because, List.of(advice));
    }

    /** With one reason for each member; empty if there is no member. */
    static Optional<Finding> about(
            List<MemberView> members,
            Kind kind,
            String headline,
            Function<MemberView, String> reason,
            Advice... advice) {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        kind, headline, 0, members, members.stream().map(reason).toList(), List.of(advice)));
    }

    Finding withSince(long time) {
        return new Finding(kind, headline, time, members, because, advice);
    }
}
