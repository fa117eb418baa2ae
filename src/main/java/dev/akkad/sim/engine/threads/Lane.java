package dev.akkad.sim.engine.threads;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** One process's share of a {@link WorldPool}: the JDK's own pool, on that process's threads and clock. */
final class Lane extends ThreadPoolExecutor {
    private final WorldPool pool;
    private final Life life;
    private final BlockingQueue<Runnable> tasks;
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private final Set<Object> workers = new LinkedHashSet<>();
    private final Runnable cleanUp = this::abandon;

    Lane(WorldPool pool, Life life, BlockingQueue<Runnable> tasks) {
        super(
                pool.getCorePoolSize(),
                pool.getMaximumPoolSize(),
                pool.getKeepAliveTime(TimeUnit.NANOSECONDS),
                TimeUnit.NANOSECONDS,
                new WorkQueue(tasks),
                worker -> Threads.forPool(life, pool.getThreadFactory().newThread(worker)),
                (task, lane) -> pool.rejectTask(task));
        this.pool = pool;
        this.life = life;
        this.tasks = tasks;
        allowCoreThreadTimeOut(pool.allowsCoreThreadTimeOut());
        // The JDK's set would interrupt the workers in the order of their identity hashes.
        JdkInternals.set(this, "workers", workers);
        life.cleanUps().add(cleanUp);
    }

    Life life() {
        return life;
    }

    BlockingQueue<Runnable> tasks() {
        return tasks;
    }

    /** Done when it has terminated, or its process has ended. */
    Future<?> end() {
        return end;
    }

    boolean isLive() {
        return !end.isDone();
    }

    /** The workers that do not wait. */
    int runningCount() {
        return (int) workers.stream()
                .filter(worker -> ((Thread) JdkInternals.get(worker, "thread")).getState() == Thread.State.RUNNABLE)
                .count();
    }

    private void abandon() {
        Locks.abandon(JdkInternals.get(this, "mainLock"), life);
        end.complete(true);
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
        pool.beforeExecute(Threads.currentThread(), task);
    }

    @Override
    protected void afterExecute(Runnable task, Throwable thrown) {
        pool.afterExecute(task, thrown);
    }

    @Override
    protected void terminated() {
        try {
            pool.terminateAfter(this);
        } finally {
            life.cleanUps().remove(cleanUp);
            end.complete(true);
        }
    }
}
