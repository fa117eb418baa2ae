package dev.akkad.tools.follow;

import dev.akkad.api.metrics.MetricFamilies;
import dev.akkad.tools.daemon.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** What a replicator shows: a line of text, and {@code /metrics}. Thread-safe. */
final class FollowMetrics {
    private final Lag lag = new Lag(System::nanoTime);
    private final List<Task> tasks = new ArrayList<>();
    private final Duration compareInterval;
    private Instant equalAt = Instant.EPOCH;
    private long equalRevision;

    FollowMetrics(Duration compareInterval) {
        this.compareInterval = compareInterval;
    }

    Lag lag() {
        return lag;
    }

    synchronized void add(Task task) {
        tasks.add(task);
    }

    synchronized void hashesEqual(long revision) {
        equalAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        equalRevision = revision;
    }

    synchronized String line() {
        long millis = lag.time().toMillis();
        return "revision %d, %s; hashes %s"
                .formatted(
                        lag.targetRevision(),
                        lag.isKnown()
                                ? "lag %d revisions and at most %d ms".formatted(lag.revisions(), millis)
                                : "lag unknown for %d ms, because the source is fenced or a standby".formatted(millis),
                        equalRevision == 0
                                ? "not compared yet"
                                : "equal at " + equalAt + ", revision " + equalRevision);
    }

    synchronized String text() {
        Number revisions = lag.isKnown() ? (Number) lag.revisions() : (Number) Double.NaN;
        MetricFamilies page = MetricFamilies.withPlainIntegers();
        page.gauge("akkad_follow_revision", "The target's revision.", lag.targetRevision());
        page.gauge(
                "akkad_follow_lag_revisions",
                "Revisions that the target lacks; NaN while the source takes no writes.",
                revisions);
        page.gauge(
                "akkad_follow_lag_seconds",
                "The target has every write that is older than this many seconds.",
                lag.time().toMillis() / 1e3);
        page.gauge(
                "akkad_follow_hashes_equal_timestamp_seconds",
                "When the hashes of source and target were last equal.",
                equalAt.getEpochSecond());
        page.gauge(
                "akkad_follow_hashes_equal_revision",
                "The revision at which the hashes of source and target were last equal.",
                equalRevision);
        page.gauge(
                "akkad_follow_compare_interval_seconds",
                "How often HashKV is compared; 0 = never.",
                compareInterval.toMillis() / 1e3);
        tasks.forEach(task -> task.reportFailures(page, "akkad_follow_failures_total"));
        return page.text();
    }
}
