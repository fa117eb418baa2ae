package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of ThreadPoolExecutor. The superclass only checks and keeps the settings.
 *
 * <p>A task belongs to the process that submits it, so each process has its own {@link Lane}, and a pool in a static
 * field outlives each. A process is told the counts of its lane; a caller that has submitted nothing, those of all.
 */
public class WorldPool extends ThreadPoolExecutor {
    private final Map<Life, Lane> lanes = new LinkedHashMap<>();
    /** The lane that has the queue which the program gave. */
    private @Nullable Lane queueOwner;

    private final CompletableFuture<Boolean> shutdown = new CompletableFuture<>();
    private boolean isTerminated;

    public WorldPool(int core, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue) {
        this(core, most, idle, unit, queue, Pools.defaultThreadFactory());
    }

    public WorldPool(
            int core, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        this(core, most, idle, unit, queue, factory, new AbortPolicy());
    }

    public WorldPool(
            int core,
            int most,
            long idle,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            RejectedExecutionHandler handler) {
        this(core, most, idle, unit, queue, Pools.defaultThreadFactory(), handler);
    }

    public WorldPool(
            int core,
            int most,
            long idle,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory,
            RejectedExecutionHandler handler) {
        super(core, most, idle, unit, queue, factory, handler);
    }

    Lane lane(Life life) {
        return lanes.computeIfAbsent(life, first -> {
            BlockingQueue<Runnable> given = givenQueue();
            if (queueOwner != null) {
                return new Lane(this, life, QueueCopies.emptyLike(given));
            }
            queueOwner = new Lane(this, life, given);
            return queueOwner;
        });
    }

    private BlockingQueue<Runnable> givenQueue() {
        if (queueOwner != null && !queueOwner.life().host().isAlive()) {
            queueOwner = null;
            super.getQueue().clear();
        }
        return super.getQueue();
    }

    List<Lane> liveLanes() {
        return lanes.values().stream().filter(Lane::isLive).toList();
    }

    Stream<Lane> countedLanes() {
        Lane own = lanes.get(Life.currentOrNull());
        return own == null ? List.copyOf(lanes.values()).stream() : Stream.of(own);
    }

    void rejectTask(Runnable task) {
        super.getRejectedExecutionHandler().rejectedExecution(task, this);
    }

    /** @param last a lane that is about to end */
    void terminateAfter(@Nullable Lane last) {
        if (shutdown.isDone() && !isTerminated && liveLanes().stream().allMatch(lane -> lane.equals(last))) {
            isTerminated = true;
            terminated();
        }
    }

    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(task);
        if (shutdown.isDone()) {
            rejectTask(task);
        } else {
            lane(Life.current()).execute(task);
        }
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new FutureTask<>(Stages.watch(task));
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Runnable task, T result) {
        return new FutureTask<>(Stages.watch(task), result);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks, long time, TimeUnit unit)
            throws InterruptedException {
        return Batches.invokeAll(this, tasks.stream().map(this::newTaskFor).toList(), unit.toNanos(time));
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks) throws InterruptedException, ExecutionException {
        return Batches.invokeAny(this, tasks);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return Batches.invokeAny(this, tasks, unit.toNanos(time));
    }

    /** Declared here so that {@link Lane} may call it. */
    @Override
    protected void beforeExecute(Thread thread, Runnable task) {}

    @Override
    protected void afterExecute(Runnable task, Throwable thrown) {}

    @Override
    public void setCorePoolSize(int size) {
        super.setCorePoolSize(size);
        liveLanes().forEach(lane -> lane.setCorePoolSize(size));
    }

    @Override
    public void setMaximumPoolSize(int size) {
        super.setMaximumPoolSize(size);
        liveLanes().forEach(lane -> lane.setMaximumPoolSize(size));
    }

    @Override
    public void setKeepAliveTime(long time, TimeUnit unit) {
        super.setKeepAliveTime(time, unit);
        liveLanes().forEach(lane -> lane.setKeepAliveTime(time, unit));
    }

    @Override
    public void allowCoreThreadTimeOut(boolean isAllowed) {
        super.allowCoreThreadTimeOut(isAllowed);
        liveLanes().forEach(lane -> lane.allowCoreThreadTimeOut(isAllowed));
    }

    @Override
    public boolean prestartCoreThread() {
        return !shutdown.isDone() && lane(Life.current()).prestartCoreThread();
    }

    @Override
    public int prestartAllCoreThreads() {
        return shutdown.isDone() ? 0 : lane(Life.current()).prestartAllCoreThreads();
    }

    @Override
    public BlockingQueue<Runnable> getQueue() {
        Lane own = lanes.get(Life.currentOrNull());
        return own == null ? givenQueue() : own.tasks();
    }

    @Override
    public boolean remove(Runnable task) {
        return liveLanes().stream().anyMatch(lane -> lane.remove(task));
    }

    @Override
    public void purge() {
        liveLanes().forEach(Lane::purge);
    }

    @Override
    public int getPoolSize() {
        return countedLanes().filter(Lane::isLive).mapToInt(Lane::getPoolSize).sum();
    }

    @Override
    public int getActiveCount() {
        return countedLanes()
                .filter(Lane::isLive)
                .mapToInt(Lane::getActiveCount)
                .sum();
    }

    @Override
    public int getLargestPoolSize() {
        return countedLanes().mapToInt(Lane::getLargestPoolSize).max().orElse(0);
    }

    @Override
    public long getTaskCount() {
        return countedLanes()
                .mapToLong(lane -> lane.isLive() ? lane.getTaskCount() : lane.getCompletedTaskCount())
                .sum();
    }

    @Override
    public long getCompletedTaskCount() {
        return countedLanes().mapToLong(Lane::getCompletedTaskCount).sum();
    }

    @Override
    public void shutdown() {
        shutdown.complete(true);
        liveLanes().forEach(Lane::shutdown);
        terminateAfter(null);
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown.complete(true);
        List<Runnable> dropped = new ArrayList<>();
        liveLanes().forEach(lane -> dropped.addAll(lane.shutdownNow()));
        terminateAfter(null);
        return dropped;
    }

    @Override
    public boolean isShutdown() {
        return shutdown.isDone();
    }

    @Override
    public boolean isTerminating() {
        return shutdown.isDone() && !isTerminated();
    }

    @Override
    public boolean isTerminated() {
        terminateAfter(null); // the last lane may have ended with its process
        return isTerminated && liveLanes().isEmpty();
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        long deadline = Life.current().deadline(unit.toNanos(time));
        if (!Waits.awaitEnd(shutdown, deadline - Clocks.nanoTime())) {
            return false;
        }
        for (Lane lane : liveLanes()) {
            if (!Waits.awaitEnd(lane.end(), deadline - Clocks.nanoTime())) {
                return false;
            }
        }
        return isTerminated();
    }

    @Override
    public String toString() {
        String state = isTerminated ? "Terminated" : shutdown.isDone() ? "Shutting down" : "Running";
        return "ThreadPoolExecutor[%s, pool size = %d, active threads = %d, queued tasks = %d, completed tasks = %d]"
                .formatted(state, getPoolSize(), getActiveCount(), getQueue().size(), getCompletedTaskCount());
    }
}
