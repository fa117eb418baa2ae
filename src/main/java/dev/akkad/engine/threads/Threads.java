package dev.akkad.engine.threads;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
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

    /** Takes the place of the common pool. */
    public static Executor commonPool() {
        return work -> Life.current().execute(work);
    }

    @Replaces
    public static void start(Thread thread) {
        if (strandOf(thread) != null) {
            throw new IllegalThreadStateException();
        }
        Life life = Life.current();
        Strand strand = new Strand(life, thread.getName(), thread, thread);
        life.scheduler().register(strand);
        life.start(strand);
    }

    @Replaces(receiver = "java.lang.Thread$Builder")
    public static Thread start(Object builder, Runnable work) {
        return startVirtualThread(work);
    }

    @Replaces(THREAD)
    public static Thread startVirtualThread(Runnable work) {
        return Life.current().start(work);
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
        running(thread).interrupt();
    }

    @Replaces
    public static boolean isInterrupted(Thread thread) {
        return running(thread).isInterrupted();
    }

    @Replaces
    public static boolean isAlive(Thread thread) {
        return running(thread).isAlive();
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
        return delayedExecutor(time, unit, commonPool());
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
    public static ExecutorService newFixedThreadPool(int threads, ThreadFactory unused) {
        return new WorldExecutor(threads);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newSingleThreadExecutor() {
        return new WorldExecutor(1);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory unused) {
        return new WorldExecutor(1);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newCachedThreadPool() {
        return new WorldExecutor(Integer.MAX_VALUE);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newCachedThreadPool(ThreadFactory unused) {
        return new WorldExecutor(Integer.MAX_VALUE);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newScheduledThreadPool(int threads) {
        return new WorldExecutor(threads);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newScheduledThreadPool(int threads, ThreadFactory unused) {
        return new WorldExecutor(threads);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor() {
        return new WorldExecutor(1);
    }

    @Replaces(EXECUTORS)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory unused) {
        return new WorldExecutor(1);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory unused) {
        return new WorldExecutor(Integer.MAX_VALUE);
    }

    @Replaces(EXECUTORS)
    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return new WorldExecutor(Integer.MAX_VALUE);
    }
}
