package dev.akkad.engine.threads;

import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;

/** Takes the place of a ForkJoinPool that libraries use as a plain executor. A task that forks is refused. */
public class PlainForkJoinPool extends ForkJoinPool {
    public PlainForkJoinPool() {
        super(1);
    }

    public PlainForkJoinPool(int unused) {
        this();
    }

    public PlainForkJoinPool(
            int unused, ForkJoinWorkerThreadFactory factory, Thread.UncaughtExceptionHandler handler, boolean isFifo) {
        this();
    }

    @Override
    public void execute(Runnable task) {
        Life.current().execute(task);
    }

    @Override
    public void execute(ForkJoinTask<?> task) {
        execute(() -> {
            task.quietlyInvoke();
            Life.current().failIfAssertion(task.getException());
        });
    }

    @Override
    public <T> ForkJoinTask<T> submit(ForkJoinTask<T> task) {
        execute(task);
        return task;
    }

    @Override
    public <T> ForkJoinTask<T> submit(Callable<T> task) {
        return submit(ForkJoinTask.adapt(task));
    }

    @Override
    public <T> ForkJoinTask<T> submit(Runnable task, T result) {
        return submit(ForkJoinTask.adapt(task, result));
    }

    @Override
    public ForkJoinTask<?> submit(Runnable task) {
        return submit(ForkJoinTask.adapt(task));
    }
}
