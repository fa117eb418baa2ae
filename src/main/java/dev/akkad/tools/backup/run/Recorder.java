package dev.akkad.tools.backup.run;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Keeps the changes flowing from the cluster to the storage, over one connection after another. */
final class Recorder {
    private static final Duration PAUSE_MAX = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * The work of one connection.
     *
     * @param source for the thread of the snapshots
     */
    record Recording(long generation, Anchor anchor, Source source, Backlog backlog) {}

    private final Client client;
    private final Run run;
    private final Task watch;
    private final Task upload;
    private volatile @Nullable Recording recording;
    private volatile boolean isStopping;
    private volatile boolean isTargetShared;

    Recorder(Client client, Run run) {
        this.client = client;
        this.run = run;
        this.watch = run.task("watch", PAUSE_MAX);
        this.upload = run.task("upload", PAUSE_MAX);
    }

    /** Waits until there is a connection. */
    Recording awaitRecording() throws InterruptedException {
        while (true) {
            Recording current = recording;
            if (current != null && current.backlog().end() == null) {
                return current;
            }
            Deadline.after(POLL).await();
        }
    }

    /** Ends a recording whose generation was deleted, or replaced by another program. */
    void requireNewest(Recording current) throws IOException, RpcException, Failure, InterruptedException {
        Repository repository = run.repository;
        Name next = Name.start(current.generation() + 1);
        boolean isReplaced = repository.exists(next);
        if (!isReplaced && exists(current.generation())) {
            return;
        }
        if (isReplaced
                && Origin.of(repository.header(next))
                        .differsFrom(new Origin(
                                current.source().position().clusterId(),
                                current.source().lineage()))
                && !isRecordedOwner(current)) {
            throw sharedTarget();
        }
        current.backlog().end(Backlog.End.STOPPED);
        throw new IOException(
                isReplaced
                        ? "another program has begun generation " + next.generation()
                        : Name.start(current.generation()) + " is missing");
    }

    private boolean isRecordedOwner(Recording current) throws IOException {
        return TargetRecord.read(run.repository.storage(), run.listing.refresh())
                .owner()
                .filter(current.anchor().origin()::hasIdsOf)
                .isPresent();
    }

    /** Its start is its oldest object, and so the first that a lifecycle rule deletes. */
    private boolean exists(long generation) throws IOException {
        Name known = run.listing.recent().newestOrStart(Name.Kind.SNAPSHOT, generation);
        return run.repository.exists(known) || run.listing.refresh().newestGeneration() >= generation;
    }

    /** The backup goes on: this cluster may be the one that matters. */
    private void onSharedTarget() {
        isTargetShared = true;
        run.workspace.log("warning: " + sharedTarget().text());
    }

    void requireOwnTarget() throws Failure {
        if (isTargetShared) {
            throw sharedTarget().withHint("akkadctl: this run has stored its cluster, in a new generation");
        }
    }

    private Failure sharedTarget() {
        return Failure.error(
                "another cluster is backed up to " + run.repository.storage() + "; each needs its own target");
    }

    void run() throws Failure, InterruptedException {
        while (!isStopping) {
            try {
                record(new Source(client, run.settings.callTimeout(), run.isDownloading::get));
            } catch (RpcException e) {
                watch.failed(e);
                client.failOver(Deadline.NEVER);
            } catch (ChangeFeed.GapException | Anchor.ReplacedException e) {
                watch.failed(e);
            } catch (IOException e) {
                upload.failed(e);
                upload.awaitRetry();
            } catch (Failure e) {
                onFailure(e);
            }
            watch.awaitRetry();
        }
    }

    /** A member that has come back empty must not end the backup of the others. */
    private void onFailure(Failure failure) throws Failure, InterruptedException {
        if (!(failure.getCause() instanceof Succession.RefusedException)
                || !run.tenure.wasGranted()
                || run.settings.once()) {
            throw failure;
        }
        watch.failed(new IOException(failure.text()));
        Deadline.after(run.settings.changesInterval())
                .within(Duration.ofMinutes(1))
                .await();
        client.failOver(Deadline.NEVER);
    }

    void compareClocks() {
        run.clocks.compare(client.settings());
    }

    private void record(Source source)
            throws IOException, RpcException, ChangeFeed.GapException, Failure, InterruptedException {
        compareClocks();
        Source second = source.copy();
        Continuity.Tail tail = new Continuity(run, source, new Succession(run, source), this::onSharedTarget).find();
        Backlog backlog = new Backlog(tail.last().getRevision(), run.settings.changesInterval());
        Recording current = new Recording(tail.generation(), new Anchor(tail.origin(), tail.last()), second, backlog);
        recording = current;
        run.metrics.began(tail.generation(), tail.began());
        Thread uploader = run.start("upload", new Uploader(run.repository, current, upload, run::requestSnapshot)::run);
        try {
            new Receiver(source, tail, current, run).run(() -> {
                watch.succeeded();
                run.metrics.recorded(current);
            });
        } catch (ChangeFeed.GapException e) {
            backlog.end(Backlog.End.GAP);
            throw e;
        } finally {
            // What has arrived is stored first: the cluster may be gone for good.
            backlog.end(Backlog.End.STOPPED);
            tail.feed().close();
            uploader.join();
            run.metrics.recorded(current);
        }
    }

    /** Stores the writes up to now or, without the cluster, those that have been received. */
    void stop() throws InterruptedException {
        isStopping = true;
        Recording last = recording;
        if (last != null) {
            try {
                last.backlog().awaitStored(last.source().copy().position().revision());
            } catch (RpcException e) {
                run.workspace.log("the cluster may have later revisions: " + FileText.of(e));
            }
            last.backlog().end(Backlog.End.STOPPED);
            last.backlog().awaitStored(Long.MAX_VALUE);
            run.heartbeats.end(last);
            run.workspace.log("stopped after revision " + last.backlog().stored());
        }
    }
}
