package dev.akkad.server.config;

import static dev.akkad.member.MemberSettings.AutoCompaction.Mode.PERIODIC;
import static dev.akkad.member.MemberSettings.AutoCompaction.Mode.REVISION;
import static dev.akkad.member.MemberSettings.AutoCompaction.OFF;

import dev.akkad.input.GoDuration;
import dev.akkad.member.MemberSettings.AutoCompaction;
import java.time.Duration;

/** Reads {@code --auto-compaction-mode} and {@code --auto-compaction-retention}. */
final class CompactionFlags {
    private CompactionFlags() {}

    /**
     * @param mode periodic or revision
     * @param retention a Go duration, or a number of hours (periodic) or revisions (revision); 0 or empty = off
     * @throws IllegalArgumentException with etcd's text
     */
    static AutoCompaction parse(String mode, String retention) {
        if (mode.isEmpty()) {
            throw new IllegalArgumentException("undefined auto-compaction-mode");
        }
        if (!mode.equals("periodic") && !mode.equals("revision")) {
            throw new IllegalArgumentException("unknown auto-compaction-mode \"" + mode + "\"");
        }
        if (retention.isEmpty()) {
            return OFF;
        }
        boolean plain = retention.chars().allMatch(c -> c >= '0' && c <= '9');
        try {
            if (mode.equals("revision")) {
                // etcd also accepts a duration here and uses its nanoseconds, which is never intended.
                long revisions = Long.parseLong(retention);
                return revisions > 0 ? new AutoCompaction(REVISION, revisions) : OFF;
            }
            Duration period = plain ? Duration.ofHours(Integer.parseInt(retention)) : GoDuration.parse(retention);
            return period.isNegative() ? OFF : new AutoCompaction(PERIODIC, period.toMillis());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "error parsing CompactionRetention: " + mode + " \"" + retention + "\": " + e.getMessage(), e);
        }
    }
}
