package dev.akkad.tools.backup.run;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Pruner;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Which task runs when. Retention never waits for an upload, which on full storage waits for retention. */
final class Schedule {
    /** An empty object, created twice to learn whether the storage refuses to overwrite. */
    private static final String PROBE = "akkad-backup";

    private static final Duration TICK_MAX = Duration.ofSeconds(5);
    private static final Duration CLOCK_INTERVAL = Duration.ofMinutes(1);

    /** A cluster that is silent for this long must not hide that the storage fails too. */
    private static final Duration LISTING_DELAY = Duration.ofSeconds(3);

    private final Run run;
    private final Recorder recorder;
    private final Snapshots snapshots;
    private final Verifier verifier;
    private final Reporter reporter;
    private final Task start;
    private final Task snapshot;
    private final Task verification;
    private final Task retention;
    private final Task heartbeat;
    private Deadline nextAbort = Deadline.after(Duration.ZERO);

    Schedule(Run run, Recorder recorder) {
        this.run = run;
        this.recorder = recorder;
        this.snapshots = new Snapshots(run);
        this.verifier = new Verifier(run);
        this.reporter = new Reporter(run, recorder);
        this.start = run.task("start", Duration.ofSeconds(2));
        this.snapshot = run.task("snapshot", Duration.ofMinutes(1));
        this.verification = run.task("verification", Duration.ofHours(1));
        this.heartbeat = run.task("heartbeat", TICK_MAX);
        this.retention = run.task("retention", Duration.ofMinutes(1));
    }

    /** Returns only with {@code --once}. */
    void run() throws Failure, InterruptedException {
        recorder.compareClocks();
        boolean isProbed = start.attempt(this::probe);
        run.start("watch", recorder::run);
        // Nothing is deleted before the target is known to be this cluster's.
        if (!run.tenure.await(LISTING_DELAY)) {
            start.attempt(run.repository::catalog);
            run.tenure.await();
        }
        while (!isProbed) {
            retention.attempt(this::prune);
            start.awaitRetry();
            isProbed = start.attempt(this::probe);
        }
        run.start("heartbeat", () -> repeat(() -> heartbeat.attempt(this::beat)));
        if (run.settings.once()) {
            once();
            return;
        }
        run.start(
                "retention",
                () -> repeat(() -> {
                    retention.attempt(this::prune);
                    verification.attempt(verifier::verifyIfDue);
                }));
        run.start("report", () -> repeat(reporter::reportIfDue));
        run.start(
                "clocks",
                () -> repeat(() -> {
                    Deadline.after(CLOCK_INTERVAL).await();
                    recorder.compareClocks();
                }));
        repeat(this::snapshotIfDue);
    }

    private void repeat(Run.Work work) throws Failure, InterruptedException {
        while (true) {
            work.run();
            Deadline.after(run.settings.changesInterval()).within(TICK_MAX).await();
        }
    }

    private void once() throws Failure, InterruptedException {
        retention.attempt(this::prune);
        snapshotIfDue();
        verification.complete(verifier::verifyIfDue);
        snapshot.complete(this::catchUp);
        recorder.requireOwnTarget();
        retention.complete(this::prune);
        if (verifier.hasFoundDamage()) {
            throw Failure.error("the backup is damaged before its newest snapshot");
        }
    }

    private void snapshotIfDue() throws Failure, InterruptedException {
        snapshot.complete(() -> snapshots.takeIfDue(this::recording));
    }

    private Recorder.Recording recording() throws IOException, RpcException, Failure, InterruptedException {
        Recorder.Recording recording = recorder.awaitRecording();
        recorder.requireNewest(recording);
        return recording;
    }

    private void beat() throws IOException, Failure, InterruptedException {
        Recorder.Recording recording = recorder.awaitRecording();
        run.tenure.renew();
        run.heartbeats.beatIfDue(recording);
    }

    private void prune() throws IOException, Failure {
        if (!run.settings.deletes()) {
            return;
        }
        run.tenure.renew();
        Pruner pruner = new Pruner(run.repository, run.tenure.retention());
        Instant now = run.clocks.earlier(Instant.now());
        Catalog recent = run.listing.recent();
        if (nextAbort.isOver()) {
            nextAbort = Deadline.after(Pruner.STALE_UPLOAD);
            pruner.abortUploads(now);
            pruner.deleteOldHeartbeats(recent, now);
        }
        if (pruner.isDue(recent, now)) {
            Pruner.Plan plan = pruner.plan(run.listing.refresh(), now);
            pruner.carryOut(plan, now);
            if (!plan.expired().isEmpty()) {
                run.workspace.log("deleted expired objects: " + plan.summary());
            }
            run.listing.refresh();
        }
    }

    private void catchUp() throws IOException, RpcException, Failure, InterruptedException {
        Recorder.Recording recording = recording();
        snapshots.takeIfMissing(recording);
        Source.Position position = recording.source().position();
        long revision = position.revision();
        if (!recording.backlog().awaitStored(revision)) {
            throw new IOException("the watch ended before revision " + revision);
        }
        recording.backlog().seen(position);
        run.heartbeats.end(recording);
        run.workspace.log("backed up to revision " + revision);
        reporter.report(recording.source(), position.time());
    }

    /** A wrong target or wrong credentials are not retried. */
    private void probe() throws IOException, Failure {
        Storage storage = run.repository.storage();
        try {
            boolean isNew = storage.create(PROBE, out -> {});
            if (isNew && storage.create(PROBE, out -> {})) {
                run.workspace.log("warning: " + storage + " ignores If-None-Match; only one program may back up to it");
            }
        } catch (FileSystemException e) {
            if (FileText.of(e).matches(".*(No space left|quota exceeded).*")) {
                throw e;
            }
            requireRights(storage);
            throw Failure.error("cannot write to " + storage + ": " + FileText.of(e));
        }
        requireRights(storage);
    }

    /** A backup that cannot delete is still a backup, so that is only a warning. */
    private void requireRights(Storage storage) throws Failure {
        List<Storage.Right> missing = storage.missingRights(PROBE, run.settings.deletes());
        String complaint = "the credentials for " + storage + " lack "
                + missing.stream().map(Storage.Right::name).collect(Collectors.joining(", "));
        if (!missing.stream().allMatch(Storage.Right::isForDeleting)) {
            throw Failure.error(complaint)
                    .withHint("akkadctl: a bucket's policy may also demand --s3-sse or --s3-kms-key-id");
        } else if (!missing.isEmpty()) {
            run.workspace.log("warning: " + complaint
                    + (run.settings.deletes()
                            ? ", so retention will fail; grant that, or pass --no-delete"
                            : ", so a failed upload leaves its parts"));
        }
    }
}
