package dev.akkad.engine.threads;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Threads and executors. A {@link Thread} that the program has made is never really started: a virtual thread runs it,
 * and these methods lead from one to the other.
 */
public final class Threads {
    private static final String THREAD = "java.lang.Thread";
    private static final String EXECUTORS = "java.util.concurrent.Executors";
    private static final String BUILDER = "java.lang.Thread$Builder";
    private static final String FORK_JOIN_POOL = "java.util.concurrent.ForkJoinPool";
    private static final int PROCESSORS = 4;
    private static final String FUTURE = "java.util.concurrent.CompletableFuture";

    private Threads() {}

    private static @Nullable Strand strandOf(Thread thread) {
        Life life = Life.currentOrNull();
        return life == null ? null : life.scheduler().strandOf(thread);
    }

    private static Thread running(Thread thread) {
        Strand strand = strandOf(thread);
        return strand == null ? thread : strand.thread();
    }

    /** For the asynchronous methods of a future. */
    public static Executor defaultExecutor() {
        return work -> Life.current().execute(work);
    }

    @Replaces(FORK_JOIN_POOL)
    public static ForkJoinPool commonPool() {
        return new PlainForkJoinPool();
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

    private static boolean overrides(Thread thread, String method) {
        try {
            return thread.getClass().getMethod(method).getDeclaringClass().getClassLoader() != null;
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(method, e);
        }
    }

    @Replaces
    public static void start(Thread thread) {
        if (overrides(thread, "start")) {
            thread.start();
        } else {
            superStart(thread);
        }
    }

    @Replaces(name = Replaces.SUPER + "start")
    public static void superStart(Thread thread) {
        if (strandOf(thread) != null) {
            throw new IllegalThreadStateException();
        }
        Life life = Life.ofNewThread();
        Strand strand = new Strand(life, thread.getName(), thread, thread);
        life.scheduler().register(strand);
        life.start(strand);
    }

    /** A virtual thread could not stand for another: its {@code run} does nothing. */
    @Replaces(receiver = BUILDER)
    public static Thread unstarted(Object builder, Runnable work) {
        return new Thread(work, "built");
    }

    @Replaces(receiver = BUILDER)
    public static ThreadFactory factory(Object builder) {
        return work -> unstarted(builder, work);
    }

    @Replaces
    public static long threadId(Thread thread) {
        Life life = Life.currentOrNull();
        return life == null ? 0 : life.scheduler().idOf(thread);
    }

    @Replaces
    public static long getId(Thread thread) {
        return threadId(thread);
    }

    @Replaces(receiver = BUILDER)
    public static Thread start(Object builder, Runnable work) {
        return startVirtualThread(work);
    }

    @Replaces(THREAD)
    public static Thread startVirtualThread(Runnable work) {
        return Life.ofNewThread().start(work);
    }

    @Replaces(THREAD)
    public static Thread currentThread() {
        Strand strand = Strand.currentOrNull();
        if (strand == null) {
            return Thread.currentThread();
        }
        strand.life().scheduler().register(strand);
        return strand.known();
    }

    @Replaces
    public static void interrupt(Thread thread) {
        if (overrides(thread, "interrupt")) {
            thread.interrupt();
        } else {
            superInterrupt(thread);
        }
    }

    @Replaces(name = Replaces.SUPER + "interrupt")
    public static void superInterrupt(Thread thread) {
        Strand strand = strandOf(thread);
        if (strand != null) {
            strand.interrupt();
        }
    }

    @Replaces
    public static boolean isInterrupted(Thread thread) {
        return running(thread).isInterrupted();
    }

    @Replaces
    public static boolean isAlive(Thread thread) {
        Strand strand = strandOf(thread);
        return strand != null && !strand.end().isDone();
    }

    @Replaces
    public static Thread.State getState(Thread thread) {
        return running(thread).getState();
    }

    @Replaces("java.util.concurrent.locks.LockSupport")
    public static void unpark(@Nullable Thread thread) {
        Strand strand = thread == null ? null : strandOf(thread);
        if (strand != null) {
            strand.unpark();
        }
    }

    @Replaces
    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0);
    }

    @Replaces
    public static void join(Thread thread, long millis) throws InterruptedException {
        join(thread, millis, 0);
    }

    @Replaces
    public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
        join(thread, Duration.ofNanos(Waits.nanosOrForEver(millis, nanos)));
    }

    @Replaces
    public static boolean join(Thread thread, Duration limit) throws InterruptedException {
        Strand strand = strandOf(thread);
        return strand == null || Waits.awaitEnd(strand.end(), TimeUnit.NANOSECONDS.convert(limit));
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

    @Replaces(EXECUTORS)
    public static ExecutorService newFixedThreadPool(int threads) {
        return new WorldExecutor(threads);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newFixedThreadPool(int threads, ThreadFactory factory) {
        return new WorldExecutor(threads, factory);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newSingleThreadExecutor() {
        return new WorldExecutor(1);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
        return new WorldExecutor(1, factory);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newCachedThreadPool() {
        return new WorldExecutor(Integer.MAX_VALUE);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
        return new WorldExecutor(Integer.MAX_VALUE, factory);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newScheduledThreadPool(int threads) {
        return new WorldExecutor(threads);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newScheduledThreadPool(int threads, ThreadFactory factory) {
        return new WorldExecutor(threads, factory);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor() {
        return new WorldExecutor(1);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
        return new WorldExecutor(1, factory);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory factory) {
        return new WorldExecutor(Integer.MAX_VALUE, factory);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return new WorldExecutor(Integer.MAX_VALUE);
    }
}
