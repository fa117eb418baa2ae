package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.daemon.Task;
import dev.akkad.store.level.DamagedException;
import dev.akkad.wire.pb.backuppb.Change;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Stores a backlog. Where another program's object came first, it compares the revisions instead. */
final class Uploader {
    private final Repository repository;
    private final Recorder.Recording recording;
    private final Backlog backlog;
    private final Task task;

    /** The changes of the last object that the backlog has not reached yet. */
    private final Deque<Change> stored = new ArrayDeque<>();

    Uploader(Repository repository, Recorder.Recording recording, Task task) {
        this.repository = repository;
        this.recording = recording;
        this.backlog = recording.backlog();
        this.task = task;
    }

    /** Until the backlog has ended and is empty. */
    void run() throws Failure, InterruptedException {
        while (true) {
            List<Change> due = backlog.awaitDue();
            if (due.isEmpty()) {
                return;
            }
            // Every attempt sends the same changes: one that timed out may still arrive, and overwrite a later one.
            task.complete(() -> store(due));
        }
    }

    private void store(List<Change> due) throws IOException {
        if (backlog.end() == Backlog.End.DISCARDED) {
            return;
        }
        try {
            if (stored.isEmpty()) {
                stored.addAll(repository.append(recording.generation(), recording.clusterId(), due));
            }
            List<Change> covered = due.subList(0, Math.min(due.size(), stored.size()));
            for (Change change : covered) {
                if (!stored.remove().getEventsList().equals(change.getEventsList())) {
                    throw new DamagedException(
                            "another program has stored a different revision " + change.getRevision());
                }
            }
            backlog.storedUpTo(covered.get(covered.size() - 1).getRevision());
        } catch (DamagedException e) {
            backlog.end(Backlog.End.DISCARDED);
            throw e;
        }
    }
}
