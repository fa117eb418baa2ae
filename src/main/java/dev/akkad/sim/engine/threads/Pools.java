package dev.akkad.sim.engine.threads;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The JDK's ways to get an executor. */
public final class Pools {
    private static final String EXECUTORS = "java.util.concurrent.Executors";
    private static final String FORK_JOIN_POOL = "java.util.concurrent.ForkJoinPool";
    static final int PROCESSORS = 4;
    private static final String FUTURE = "java.util.concurrent.CompletableFuture";

    private Pools() {}

    /** For the asynchronous methods of a future. */
    public static Executor defaultExecutor() {
        return work -> commonPool().execute(work);
    }

    @Replaces(FORK_JOIN_POOL)
    public static ForkJoinPool commonPool() {
        Life life = Life.currentOrNull();
        return life == null ? new PlainForkJoinPool() : life.scheduler().commonPool();
    }

    /** The same on every machine, as libraries size their pools by it. */
    @Replaces
    public static int availableProcessors(Runtime runtime) {
        return PROCESSORS;
    }

    @Replaces(FORK_JOIN_POOL)
    public static int getCommonPoolParallelism() {
        return PROCESSORS;
    }

    @Replaces(FUTURE)
    public static Executor delayedExecutor(long time, TimeUnit unit) {
        return delayedExecutor(time, unit, defaultExecutor());
    }

    @Replaces(FUTURE)
    public static Executor delayedExecutor(long time, TimeUnit unit, Executor then) {
        return work -> {
            Life life = Life.current();
            life.after(unit.toNanos(time), () -> life.execute(() -> then.execute(work)));
        };
    }

    /** The JDK's would number the pools of all worlds together. */
    @Replaces(EXECUTORS)
    public static ThreadFactory defaultThreadFactory() {
        Life life = Life.currentOrNull();
        String prefix = "pool-" + (life == null ? 0 : life.scheduler().nextPoolNumber()) + "-thread-";
        AtomicInteger threads = new AtomicInteger();
        return work -> {
            Thread thread = new Thread(work, prefix + threads.incrementAndGet());
            thread.setDaemon(false);
            return thread;
        };
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newFixedThreadPool(int threads) {
        return newFixedThreadPool(threads, defaultThreadFactory());
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newFixedThreadPool(int threads, ThreadFactory factory) {
        return new WorldPool(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newSingleThreadExecutor() {
        return newSingleThreadExecutor(defaultThreadFactory());
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
        return Executors.unconfigurableExecutorService(newFixedThreadPool(1, factory));
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newCachedThreadPool() {
        return newCachedThreadPool(defaultThreadFactory());
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
        return new WorldPool(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), factory);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newScheduledThreadPool(int threads) {
        return newScheduledThreadPool(threads, defaultThreadFactory());
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newScheduledThreadPool(int threads, ThreadFactory factory) {
        return new WorldExecutor(threads, factory);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor() {
        return newSingleThreadScheduledExecutor(defaultThreadFactory());
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
        return Executors.unconfigurableScheduledExecutorService(newScheduledThreadPool(1, factory));
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory factory) {
        return Executors.unconfigurableExecutorService(
                new WorldPool(0, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), factory));
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return newThreadPerTaskExecutor(Threads::unnamedVirtual);
    }
}
