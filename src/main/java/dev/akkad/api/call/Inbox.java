package dev.akkad.api.call;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks from any thread on an event loop, with one wake-up for all that arrive while the loop is busy.
 *
 * <p>Tasks run in submission order.
 */
public final class Inbox {
    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

    private final EventLoop loop;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Queue<Runnable> last = new ArrayDeque<>();
    private boolean draining;
    private Runnable onDrain = () -> {};

    Inbox(EventLoop loop) {
        this.loop = loop;
    }

    /** Runs {@code task} whenever tasks from other threads are about to run. */
    void onDrain(Runnable task) {
        onDrain = task;
    }

    public void execute(Runnable task) {
        tasks.add(task);
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            loop.execute(this::drain);
        }
    }

    private void drain() {
        // Cleared first: a task added from here on either is seen below or schedules the next drain.
        scheduled.set(false);
        onDrain.run();
        draining = true;
        try {
            runAll(tasks);
        } finally {
            draining = false;
            runAll(last);
        }
    }

    /** A failing task must not block the rest, which belong to other clients. */
    private static void runAll(Queue<Runnable> queue) {
        for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
            try {
                task.run();
            } catch (RuntimeException | StackOverflowError broken) {
                LOG.error("event loop task failed", broken);
            } catch (LinkageError broken) {
                // The jar was replaced under us. Netty would swallow the error and the call would hang.
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, broken);
            }
        }
    }

    /** On the loop only: runs {@code task} after the current turn (a drain of the inbox, or one read). */
    void atEndOfTurn(Runnable task) {
        if (draining) {
            last.add(task);
        } else {
            loop.execute(task);
        }
    }
}
