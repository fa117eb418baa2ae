package dev.akkad.ctl.follow;

import dev.akkad.ctl.backup.run.Task;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Deadline;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A thread that repeats a step until it is closed, or the step throws what a retry cannot mend. */
final class Worker implements AutoCloseable {
    private final Thread thread;
    private volatile @Nullable Failure failure;

    Worker(Task task, Duration pause, Task.Step step) {
        this.thread = new Thread(() -> repeat(task, pause, step), "follow " + task.name());
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(
                (same, e) -> failure = new Failure(Failure.ERROR, task.name() + " failed: " + e));
        thread.start();
    }

    private void repeat(Task task, Duration pause, Task.Step step) {
        try {
            while (true) {
                task.complete(step);
                Deadline.after(pause).await();
            }
        } catch (Failure e) {
            failure = e;
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    void requireRunning() throws Failure {
        Failure ended = failure;
        if (ended != null) {
            throw ended;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
