package dev.akkad.tools.backup.run;

import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Comparison;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Stores a backlog. Where another program's object came first, it compares the revisions instead. */
final class Uploader {
    private final Repository repository;
    private final Recorder.Recording recording;
    private final Backlog backlog;
    private final Task task;

    private final Runnable onDamage;

    /** With another program's object, until the backlog has reached its end. */
    private Optional<Comparison> stored = Optional.empty();

    Uploader(Repository repository, Recorder.Recording recording, Task task, Runnable onDamage) {
        this.onDamage = onDamage;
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
            Origin origin = recording.anchor().origin();
            if (stored.filter(other -> !other.isDone()).isEmpty()) {
                stored = repository.append(recording.generation(), origin, due);
            }
            long covered = due.get(due.size() - 1).getRevision();
            if (stored.isPresent()) {
                covered = Math.min(covered, stored.get().header().getRevision());
                requireEqual(stored.get(), origin, due);
            }
            backlog.storedUpTo(covered);
        } catch (DamagedException e) {
            backlog.end(Backlog.End.DISCARDED);
            onDamage.run();
            throw e;
        }
    }

    private static void requireEqual(Comparison other, Origin origin, List<Change> due) throws DamagedException {
        for (Change change : due) {
            if (!other.isDone()
                    && (origin.differsFrom(Origin.of(other.header())) || !other.accepts(change.getEventsList()))) {
                throw new DamagedException("another program has stored a different revision " + change.getRevision());
            }
        }
    }
}
