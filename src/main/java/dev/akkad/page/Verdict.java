package dev.akkad.page;

import java.util.List;

/**
 * The worst thing that holds, in words for somebody who has never seen etcd.
 *
 * @param since when it began; 0 = the situation does not tell
 * @param because from what it follows
 * @param advice what to do
 */
record Verdict(Kind kind, String headline, long since, List<String> because, List<String> advice) {
    enum Severity {
        GOOD,
        WARNING,
        FAILING
    }

    /** The worst first. */
    enum Kind {
        CORRUPT(Severity.FAILING, "Data differ"),
        NO_MAJORITY(Severity.FAILING, "Cannot write"),
        NO_LEADER(Severity.FAILING, "Cannot write"),
        CUTTING_OVER(Severity.FAILING, "Cut-over"),
        NO_SPACE(Severity.FAILING, "Cannot write"),
        STUCK(Severity.FAILING, "Writes hang"),
        BEHIND(Severity.WARNING, "Far behind"),
        RESTLESS(Severity.WARNING, "Leader keeps changing"),
        SLOW_DISK(Severity.WARNING, "Slow disk"),
        MEMBER_GONE(Severity.WARNING, "Member gone"),
        NEAR_QUOTA(Severity.WARNING, "Nearly full"),
        SLOW_WATCHER(Severity.WARNING, "Slow watcher"),
        STANDBY(Severity.GOOD, "Standby"),
        HEALTHY(Severity.GOOD, "Healthy");

        final Severity severity;
        final String title;

        Kind(Severity severity, String title) {
            this.severity = severity;
            this.title = title;
        }
    }
}
