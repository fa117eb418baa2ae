package dev.akkad.sim.engine.threads;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Delayed;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The queue of a scheduled pool: {@link Delayed} tasks, which workers get only once they are due. */
final class DueQueue extends PriorityBlockingQueue<Runnable> {
    private final Deque<Strand> idle = new ArrayDeque<>();

    boolean hasDue() {
        return peek() instanceof Delayed next && next.getDelay(TimeUnit.NANOSECONDS) <= 0;
    }

    /** Until the next task, if no worker waits for it. The last worker cannot time out sooner, and need not try. */
    long unattendedNanos() {
        return idle.isEmpty() && peek() instanceof Delayed next ? next.getDelay(TimeUnit.NANOSECONDS) : 0;
    }

    /** @return false if no worker is idle */
    boolean wakeWorker() {
        Strand worker = idle.poll();
        if (worker != null) {
            worker.wake();
        }
        return worker != null;
    }

    @Override
    public @Nullable Runnable poll() {
        return hasDue() ? super.poll() : null;
    }

    @Override
    public Runnable take() throws InterruptedException {
        Strand worker = Strand.current();
        while (!hasDue()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            idle.push(worker);
            worker.await(() -> !idle.contains(worker), Strand.FOR_EVER);
            idle.remove(worker);
        }
        return remove();
    }

    /** It is cleared before it goes from a dead process to the next. */
    @Override
    public void clear() {
        idle.removeIf(worker -> worker.end().isDone());
        super.clear();
    }
}
