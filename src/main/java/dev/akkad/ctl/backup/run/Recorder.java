package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Name;
import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.ChangeFeed;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.daemon.Source;
import dev.akkad.ctl.daemon.Task;
import dev.akkad.input.FileText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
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
    record Recording(long generation, long clusterId, Source source, Backlog backlog) {}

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
        Repository repository = run.repository();
        Name own = Name.start(current.generation());
        Name next = Name.start(current.generation() + 1);
        boolean isReplaced = repository.exists(next);
        if (!isReplaced && repository.exists(own)) {
            return;
        }
        if (isReplaced
                && repository.header(next).getClusterId()
                        != current.source().position().clusterId()) {
            throw sharedTarget();
        }
        current.backlog().end(Backlog.End.STOPPED);
        throw new IOException(
                isReplaced ? "another program has begun generation " + next.generation() : own + " is missing");
    }

    /** The backup goes on: this cluster may be the one that matters. */
    private void onSharedTarget() {
        isTargetShared = true;
        run.workspace().log("warning: " + sharedTarget().text());
    }

    void requireOwnTarget() throws Failure {
        if (isTargetShared) {
            throw sharedTarget();
        }
    }

    private Failure sharedTarget() {
        return new Failure(
                Failure.ERROR,
                "another cluster is backed up to " + run.repository().storage() + "; each needs its own target");
    }

    void run() throws Failure, InterruptedException {
        while (!isStopping) {
            try {
                record(new Source(client, run.settings().callTimeout()));
            } catch (RpcException e) {

                watch.failed(e);
                client.failOver(Deadline.NEVER);
            } catch (ChangeFeed.GapException e) {
                watch.failed(e);
            } catch (IOException e) {
                upload.failed(e);
                upload.awaitRetry();
            }
            watch.awaitRetry();
        }
    }

    private void record(Source source) throws IOException, RpcException, ChangeFeed.GapException, InterruptedException {
        Source second = source.copy();
        Continuity.Tail tail =
                new Continuity(run.repository(), source, run.settings(), run.workspace(), this::onSharedTarget).find();
        Backlog backlog = new Backlog(tail.last().getRevision(), run.settings().changesInterval());
        Recording current = new Recording(tail.generation(), tail.start().getClusterId(), second, backlog);
        recording = current;
        run.metrics().began(tail.generation(), Instant.ofEpochMilli(tail.start().getTime()));
        Thread uploader = run.start("upload", new Uploader(run.repository(), current, upload)::run);
        try {
            new Receiver(source, tail, backlog, run.workspace()).run(() -> {
                watch.succeeded();
                run.metrics().recorded(current);
            });
        } catch (ChangeFeed.GapException e) {
            backlog.end(Backlog.End.GAP);
            throw e;
        } finally {
            // What has arrived is stored first: the cluster may be gone for good.
            backlog.end(Backlog.End.STOPPED);
            tail.feed().close();
            uploader.join();
            run.metrics().recorded(current);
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
                run.workspace().log("the cluster may have later revisions: " + FileText.of(e));
            }
            last.backlog().end(Backlog.End.STOPPED);
            last.backlog().awaitStored(Long.MAX_VALUE);
            run.workspace().log("stopped after revision " + last.backlog().stored());
        }
    }
}
