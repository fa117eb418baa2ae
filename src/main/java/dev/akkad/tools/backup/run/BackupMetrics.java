package dev.akkad.tools.backup.run;

import dev.akkad.api.metrics.MetricFamilies;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.daemon.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code --listen-metrics-url} serves. Thread-safe. */
final class BackupMetrics {
    private final List<Task> tasks = new ArrayList<>();
    private final Instant started = Instant.now();
    private Catalog catalog = new Catalog(Map.of());
    private Instant completeUntil = Instant.EPOCH;
    private long revision;
    private long generation;
    private Instant generationStart = Instant.EPOCH;
    private Instant snapshotCurrentAt = Instant.EPOCH;
    private int damage;

    synchronized void add(Task task) {
        tasks.add(task);
    }

    synchronized void listed(Catalog listing) {
        catalog = listing;
    }

    synchronized void began(long number, Instant start) {
        generation = number;
        generationStart = start;
    }

    /** Changes count only once there is a snapshot to apply them to. */
    synchronized void recorded(Recorder.Recording recording) {
        if (catalog.newest(Name.Kind.SNAPSHOT, generation).isPresent()) {
            revision = recording.backlog().stored();
            completeUntil = recording.backlog().currentUntil(revision).orElse(completeUntil);
        }
    }

    synchronized Instant completeUntil() {
        return completeUntil;
    }

    /** Another one would hold the same. */
    synchronized void snapshotIsCurrent() {
        snapshotCurrentAt = Instant.now();
    }

    synchronized void verified(int findings) {
        damage = findings;
    }

    /** @param staleAfter 0 = never */
    synchronized Optional<String> trouble(Duration staleAfter) {
        Duration age = Duration.between(completeUntil.isAfter(started) ? completeUntil : started, Instant.now());
        return staleAfter.isZero() || age.compareTo(staleAfter) < 0
                ? Optional.empty()
                : Optional.of("the writes of the last " + age.toSeconds() + " s cannot be restored");
    }

    synchronized String text() {
        MetricFamilies page = MetricFamilies.withPlainIntegers();
        Instant snapshot = catalog.newest(Name.Kind.SNAPSHOT).map(Name::time).orElse(Instant.EPOCH);
        Instant verified = catalog.newest(Name.Kind.VERIFIED).map(Name::marked).orElse(Instant.EPOCH);
        page.gauge(
                "akkad_backup_last_success_timestamp_seconds",
                "Every write before this time can be restored.",
                completeUntil.getEpochSecond());
        page.gauge(
                "akkad_backup_last_snapshot_timestamp_seconds",
                "When the newest snapshot was taken, or last found to be current.",
                Math.max(snapshot.getEpochSecond(), snapshotCurrentAt.getEpochSecond()));
        page.gauge(
                "akkad_backup_last_verification_timestamp_seconds",
                "When a snapshot last passed a verification.",
                verified.getEpochSecond());
        page.gauge(
                "akkad_backup_damaged_objects",
                "Damaged objects that this process found in its last verification.",
                damage);
        page.gauge("akkad_backup_revision", "The newest revision that can be restored.", revision);
        page.gauge(
                "akkad_backup_generation",
                "The current generation; it rises after a gap, or a restore of the cluster.",
                generation);
        page.gauge(
                "akkad_backup_generation_start_timestamp_seconds",
                "When the generation began.",
                generationStart.getEpochSecond());
        page.gauge("akkad_backup_size_bytes", "Size of all objects at the last listing.", catalog.bytes(catalog.all()));
        tasks.forEach(task -> task.reportFailures(page, "akkad_backup_failures_total"));
        return page.text();
    }
}
