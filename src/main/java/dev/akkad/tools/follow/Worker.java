package dev.akkad.tools.follow;

import dev.akkad.base.DaemonThreads;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A thread that repeats a step until it is closed, or the step throws what a retry cannot mend. */
final class Worker implements AutoCloseable {
    private static final Pattern OVER_LIMIT =
            Pattern.compile("request is too large|larger than max|too many operations");

    private final Thread thread;
    private volatile @Nullable Failure failure;

    Worker(Task task, Duration pause, Task.Step step) {
        this.thread = DaemonThreads.unstarted("follow " + task.name(), () -> repeat(task, pause, step));
        thread.setUncaughtExceptionHandler((same, e) -> failure = Failure.error(task.name() + " failed: " + e));
        thread.start();
    }

    private void repeat(Task task, Duration pause, Task.Step step) {
        try {
            while (true) {
                task.complete(() -> run(step));
                Deadline.after(pause).await();
            }
        } catch (Failure e) {
            failure = e;
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    private static void run(Task.Step step) throws RpcException, IOException, Failure, InterruptedException {
        try {
            step.run();
        } catch (RpcException e) {
            if (OVER_LIMIT.matcher(e.text()).find()) {
                throw Failure.error("the target refuses a change of the source: " + e.text())
                        .withHint("akkadctl: raise the target's --max-request-bytes or --max-txn-ops");
            }
            throw e;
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
