package dev.akkad.server.config;

import static dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction.Mode.PERIODIC;
import static dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction.Mode.REVISION;
import static dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction.OFF;

import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoParse;
import dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Reads {@code --auto-compaction-mode} and {@code --auto-compaction-retention}. */
final class CompactionFlags {
    private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]+");

    private CompactionFlags() {}

    /**
     * @param mode periodic or revision
     * @param retention a Go duration, or a number of hours (periodic) or revisions (revision); 0 or empty = off
     * @throws IllegalArgumentException with etcd's text
     */
    static AutoCompaction parse(String mode, String retention, List<String> warnings) {
        if (mode.isEmpty()) {
            throw new IllegalArgumentException("undefined auto-compaction-mode");
        }
        if (!mode.equals("periodic") && !mode.equals("revision")) {
            throw new IllegalArgumentException("unknown auto-compaction-mode \"" + mode + "\"");
        }
        if (retention.isEmpty()) {
            return OFF;
        }
        try {
            return mode.equals("revision") ? revisions(retention, warnings) : periodic(retention);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "error parsing CompactionRetention: " + mode + " \"" + retention + "\": " + e.getMessage(), e);
        }
    }

    private static AutoCompaction revisions(String retention, List<String> warnings) {
        boolean isNumber = NUMBER.matcher(retention).matches();
        long revisions = isNumber
                ? GoParse.decimal(retention)
                : GoDuration.parse(retention).toNanos();
        if (revisions <= 0) {
            return OFF;
        }
        if (!isNumber) {
            warnings.add("--auto-compaction-retention=" + retention + " keeps " + revisions
                    + " revisions, one per nanosecond; did you mean --auto-compaction-mode=periodic?");
        }
        return new AutoCompaction(REVISION, revisions);
    }

    private static AutoCompaction periodic(String retention) {
        long nanos = NUMBER.matcher(retention).matches()
                ? TimeUnit.HOURS.toNanos(GoParse.decimal(retention))
                : GoDuration.parse(retention).toNanos();
        return nanos > 0 ? new AutoCompaction(PERIODIC, Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos))) : OFF;
    }
}
