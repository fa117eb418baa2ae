package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;

/**
 * Takes the place of a ForkJoinPool that libraries use as a plain executor. A task that forks is refused. It adds a
 * thread for every task that waits, where the JDK's does so for some.
 */
public class PlainForkJoinPool extends ForkJoinPool {
    private static final long QUIESCENCE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ElasticExecutor threads = new ElasticExecutor();
    private final Set<ForkJoinTask<?>> unstarted = new LinkedHashSet<>();

    public PlainForkJoinPool() {
        this(Pools.PROCESSORS);
    }

    public PlainForkJoinPool(int parallelism) {
        super(parallelism);
    }

    public PlainForkJoinPool(
            int parallelism,
            ForkJoinWorkerThreadFactory factory,
            Thread.UncaughtExceptionHandler handler,
            boolean isFifo) {
        super(parallelism, factory, handler, isFifo);
        threads.setThreadFactory(work -> {
            Thread thread = new Thread(work, "pool");
            thread.setUncaughtExceptionHandler(handler);
            return thread;
        });
    }

    private boolean isCommon() {
        return equals(Pools.commonPool());
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck")
    public void execute(Runnable task) {
        Objects.requireNonNull(task);
        threads.execute(() -> {
            // The tasks have no order, so the seed decides which is first, even if the loop takes turns in order.
            do {
                Thread.yield();
            } while (Life.current().random().nextBoolean());
            task.run();
        });
    }

    @Override
    public void execute(ForkJoinTask<?> task) {
        execute(() -> {
            unstarted.remove(task);
            task.quietlyInvoke();
            UnseenAssertions.keep(task.getException());
        });
        unstarted.add(task);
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

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return threads.schedule(task, delay, unit);
    }

    @Override
    public <T> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
        return threads.schedule(task, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return threads.scheduleAtFixedRate(task, delay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        return threads.scheduleWithFixedDelay(task, delay, period, unit);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks) {
        List<ForkJoinTask<T>> futures = tasks.stream().map(this::submit).toList();
        futures.forEach(ForkJoinTask::quietlyJoin);
        return new ArrayList<>(futures);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks, long time, TimeUnit unit)
            throws InterruptedException {
        return threads.invokeAll(tasks, time, unit);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks) throws InterruptedException, ExecutionException {
        return threads.invokeAny(tasks);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return threads.invokeAny(tasks, time, unit);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return super.newTaskFor(Stages.watch(task));
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Runnable task, T result) {
        return super.newTaskFor(Stages.watch(task), result);
    }

    @Override
    public int getPoolSize() {
        return threads.getPoolSize();
    }

    @Override
    public int getActiveThreadCount() {
        return threads.getActiveCount();
    }

    @Override
    public int getRunningThreadCount() {
        return threads.countedLanes()
                .filter(Lane::isLive)
                .mapToInt(Lane::runningCount)
                .sum();
    }

    /** No task forks, so each is a submission, and is stolen. */
    @Override
    public long getStealCount() {
        return threads.getCompletedTaskCount();
    }

    @Override
    public int getQueuedSubmissionCount() {
        return (int) queuedDelays().filter(nanos -> nanos <= 0).count();
    }

    @Override
    public long getDelayedTaskCount() {
        return queuedDelays().filter(nanos -> nanos > 0).count();
    }

    private LongStream queuedDelays() {
        return threads.countedLanes()
                .filter(Lane::isLive)
                .flatMap(lane -> lane.tasks().stream())
                .mapToLong(task -> ((Delayed) task).getDelay(TimeUnit.NANOSECONDS));
    }

    @Override
    public boolean hasQueuedSubmissions() {
        return getQueuedSubmissionCount() > 0;
    }

    @Override
    public boolean isQuiescent() {
        return getActiveThreadCount() == 0 && !hasQueuedSubmissions();
    }

    @Override
    public boolean awaitQuiescence(long time, TimeUnit unit) {
        long deadline = Life.current().deadline(unit.toNanos(time));
        while (!isQuiescent() && Clocks.nanoTime() < deadline) {
            Waits.sleepUninterruptibly(Math.min(QUIESCENCE_POLL_NANOS, deadline - Clocks.nanoTime()));
        }
        return isQuiescent();
    }

    @Override
    public void shutdown() {
        if (!isCommon()) {
            threads.shutdown();
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        if (!isCommon()) {
            threads.shutdownNow();
            List.copyOf(unstarted).forEach(task -> task.cancel(false));
        }
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return threads.isShutdown();
    }

    @Override
    public boolean isTerminating() {
        return threads.isTerminating();
    }

    @Override
    public boolean isTerminated() {
        return threads.isTerminated();
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        if (isCommon()) {
            awaitQuiescence(time, unit);
            return false;
        }
        return threads.awaitTermination(time, unit);
    }

    @Override
    public void close() {
        if (!isCommon()) {
            shutdown();
            boolean wasInterrupted = false;
            while (!isTerminated()) {
                try {
                    awaitTermination(1, TimeUnit.DAYS);
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                    shutdownNow();
                }
            }
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        String state = isTerminated() ? "Terminated" : isShutdown() ? "Shutting down" : "Running";
        return "ForkJoinPool[%s, parallelism = %d, size = %d, active = %d, running = %d, steals = %d, submissions = %d]"
                .formatted(
                        state,
                        getParallelism(),
                        getPoolSize(),
                        getActiveThreadCount(),
                        getRunningThreadCount(),
                        getStealCount(),
                        getQueuedSubmissionCount());
    }
}
