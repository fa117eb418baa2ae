package dev.akkad.sim.engine.threads;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;

/** A scheduled pool that adds a thread whenever a task would have to wait. */
public final class ElasticExecutor extends WorldExecutor {
    public ElasticExecutor() {
        super(Integer.MAX_VALUE, (ThreadFactory) work -> new Thread(work, "pool"));
        setRemoveOnCancelPolicy(true);
    }

    @Override
    void onEnqueued(Lane lane) {}

    @Override
    void onNoIdleWorker(Lane lane) {
        lane.prestartCoreThread();
    }

    /** Unlike the JDK's scheduled pool, it does not keep the task's exception in a future that nobody has. */
    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(task);
        Future<?> unused = submit(() -> Strand.current().runReporting(task));
    }

    @Override
    public Future<?> submit(Runnable task) {
        return submitForCaller(Executors.callable(task));
    }

    @Override
    public <T> Future<T> submit(Callable<T> task) {
        return submitForCaller(task);
    }
}
