package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** {@code invokeAll} and {@code invokeAny} on the process's clock. */
final class Batches {
    private Batches() {}

    static <T> List<Future<T>> invokeAll(Executor executor, List<RunnableFuture<T>> tasks, long nanos)
            throws InterruptedException {
        long deadline = Life.current().deadline(nanos);
        try {
            for (Runnable task : tasks) {
                if (Clocks.nanoTime() < deadline) {
                    executor.execute(task);
                }
            }
            for (Future<T> task : tasks) {
                if (!Waits.awaitEnd(task, deadline - Clocks.nanoTime())) {
                    break;
                }
            }
            return new ArrayList<>(tasks);
        } finally {
            tasks.forEach(task -> task.cancel(true));
        }
    }

    static <T> T invokeAny(Executor executor, Collection<? extends Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        try {
            return invokeAny(executor, tasks, Strand.FOR_EVER);
        } catch (TimeoutException e) {
            throw new IllegalStateException("a wait without a limit has timed out", e);
        }
    }

    static <T> T invokeAny(Executor executor, Collection<? extends Callable<T>> tasks, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("tasks is empty");
        }
        long deadline = Life.current().deadline(nanos);
        BlockingQueue<Future<T>> done = new LinkedBlockingQueue<>();
        CompletionService<T> service = new ExecutorCompletionService<>(executor, done);
        Iterator<? extends Callable<T>> unstarted = tasks.iterator();
        List<Future<T>> started = new ArrayList<>();
        List<ExecutionException> failures = new ArrayList<>();
        try {
            while (failures.size() < tasks.size()) {
                while (done.isEmpty() && unstarted.hasNext()) {
                    started.add(service.submit(unstarted.next()));
                }
                Future<T> next = Waits.poll(done, deadline - Clocks.nanoTime(), TimeUnit.NANOSECONDS);
                if (next == null) {
                    throw new TimeoutException();
                }
                try {
                    return next.get();
                } catch (ExecutionException e) {
                    failures.add(e);
                } catch (CancellationException e) {
                    failures.add(new ExecutionException(e));
                }
            }
            failures.forEach(UnseenAssertions::see);
            throw failures.get(failures.size() - 1);
        } finally {
            started.forEach(task -> task.cancel(true));
        }
    }
}
