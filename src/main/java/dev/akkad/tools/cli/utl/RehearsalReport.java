package dev.akkad.tools.cli.utl;

import dev.akkad.base.JsonOutput;
import dev.akkad.base.input.GoText;
import dev.akkad.member.health.verdict.Words;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.RestoreCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The output of {@code backup rehearse}.
 *
 * @param lastSeen when the backup last saw the cluster of this generation
 * @param loss what is missing from the backup's end
 */
record RehearsalReport(
        Points.Point point,
        long keys,
        RestoreCheck check,
        Instant lastSeen,
        Duration restoring,
        Duration opening,
        Optional<String> loss) {

    String text(Instant now) {
        List<String> lines = new ArrayList<>();
        lines.add("restored revision " + point.revision() + " of generation "
                + point.snapshot().generation() + ", with " + Words.count(keys, "key", "keys"));
        lines.add("that state is of " + withAge(check.time(), now));
        lines.add("the backup last saw its cluster at " + withAge(lastSeen, now));
        lines.add("the restore took " + rounded(restoring) + ", and opening the data " + rounded(opening));
        checked().forEach(line -> lines.add("checked: " + line));
        notChecked().forEach(line -> lines.add("not checked: " + line));
        return String.join("\n", lines);
    }

    String json(Instant now) {
        return String.format(
                Locale.ROOT,
                "{\"generation\":%d,\"revision\":%d,\"keys\":%d,\"time\":\"%s\",\"ageSeconds\":%d,"
                        + "\"lastSeen\":\"%s\",\"lastSeenAgeSeconds\":%d,\"restoreSeconds\":%.3f,"
                        + "\"openSeconds\":%.3f,\"loss\":%s,\"checked\":%s,\"notChecked\":%s}",
                point.snapshot().generation(),
                point.revision(),
                keys,
                check.time(),
                age(check.time(), now).toSeconds(),
                lastSeen,
                age(lastSeen, now).toSeconds(),
                restoring.toMillis() / 1000.0,
                opening.toMillis() / 1000.0,
                loss.map(JsonOutput.PLAIN::quote).orElse("null"),
                array(checked()),
                array(notChecked()));
    }

    private List<String> checked() {
        List<String> lines = new ArrayList<>();
        lines.add("a member's state machine opens the data");
        lines.add("the data have the hash of the backup's snapshot and changes, whose checksums are right");
        check.clusterHashAt()
                .ifPresent(revision -> lines.add("the snapshot has the cluster's own hash at revision " + revision));
        return lines;
    }

    private List<String> notChecked() {
        List<String> lines = new ArrayList<>();
        if (check.clusterHashAt().isEmpty()) {
            lines.add("the cluster's own hash, because a compaction came between it and the snapshot");
        } else if (check.clusterHashAt().getAsLong() < point.revision()) {
            lines.add("the cluster's own hash after that revision");
        }
        lines.add("the backup's other objects, which akkadutl backup verify reads");
        lines.add("the members' hosts, settings and certificates");
        return lines;
    }

    private static String withAge(Instant time, Instant now) {
        return time + ", " + Words.span(age(time, now).toMillis()) + " ago";
    }

    /** The clock of the backup's host may be ahead of this one. */
    private static Duration age(Instant time, Instant now) {
        return time.isAfter(now) ? Duration.ZERO : Duration.between(time, now);
    }

    private static String rounded(Duration time) {
        return GoText.duration(Duration.ofMillis(time.toMillis()));
    }

    private static String array(List<String> texts) {
        return texts.stream().map(JsonOutput.PLAIN::quote).collect(Collectors.joining(",", "[", "]"));
    }
}
