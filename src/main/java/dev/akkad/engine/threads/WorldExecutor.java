package dev.akkad.engine.threads;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Takes the place of the JDK's thread pools, whose constructors it has. It keeps their number of threads, but its queue
 * has no bound.
 *
 * <p>A task belongs to the process that submits it, so a pool in a static field serves all processes and outlives each.
 */
public class WorldExecutor extends ScheduledThreadPoolExecutor {
    /** The tasks and threads of one process. */
    private static final class Lane {
        private final Queue<Runnable> waiting = new ArrayDeque<>();
        private final Set<Strand> workers = new LinkedHashSet<>();
        private final Deque<Strand> idle = new ArrayDeque<>();
        /** With those that are still being made. */
        private int size;
    }

    private final Map<Life, Lane> lanes = new LinkedHashMap<>();
    private final Set<Timed<?>> timed = new LinkedHashSet<>();
    private final CompletableFuture<Boolean> termination = new CompletableFuture<>();
    private boolean isShutDown;

    public WorldExecutor(int threads) {
        this(threads, work -> new Thread(work, "pool"));
    }

    public WorldExecutor(int threads, ThreadFactory factory) {
        super(threads, factory);
    }

    public WorldExecutor(int threads, RejectedExecutionHandler unused) {
        this(threads);
    }

    public WorldExecutor(int threads, ThreadFactory factory, RejectedExecutionHandler unused) {
        this(threads, factory);
    }

    public WorldExecutor(int core, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue) {
        this(threads(core, most, queue));
    }

    public WorldExecutor(
            int core, int most, long idle, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        this(threads(core, most, queue), factory);
    }

    public WorldExecutor(
            int core,
            int most,
            long idle,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            RejectedExecutionHandler unused) {
        this(threads(core, most, queue));
    }

    public WorldExecutor(
            int core,
            int most,
            long idle,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory,
            RejectedExecutionHandler unused) {
        this(threads(core, most, queue), factory);
    }

    /** A pool grows beyond its core only when its queue is full. */
    private static int threads(int core, int most, BlockingQueue<Runnable> queue) {
        return queue.remainingCapacity() == 0 ? most : core;
    }

    private static class Task<T> extends FutureTask<T> {
        private Task(Callable<T> work) {
            super(work);
        }

        @Override
        protected void setException(Throwable thrown) {
            Life.current().failIfAssertion(thrown);
            super.setException(thrown);
        }
    }

    /** A task that is due at a time of its process's clock. */
    private final class Timed<T> extends Task<T> implements ScheduledFuture<T> {
        private final Life life = Life.ofNewThread();
        /** Above 0: a fixed rate; below: a fixed delay; 0: once. */
        private final long periodNanos;

        private long dueNanos;

        private Timed(Callable<T> work, long delayNanos, long periodNanos) {
            super(work);
            this.periodNanos = periodNanos;
            requireRunning();
            timed.add(this);
            if (delayNanos > 0) {
                dueIn(delayNanos);
            } else {
                dueNanos = life.clock().monotonicNanos();
                enqueue(life, this);
            }
        }

        private void dueIn(long nanos) {
            dueNanos = life.clock().monotonicNanos() + Math.min(nanos, Long.MAX_VALUE / 2);
            life.after(nanos, () -> {
                if (!isDone()) {
                    enqueue(life, this);
                }
            });
        }

        @Override
        public void run() {
            if (periodNanos == 0) {
                super.run();
            } else if (runAndReset()) {
                dueIn(periodNanos < 0 ? -periodNanos : getDelay(TimeUnit.NANOSECONDS) + periodNanos);
            }
        }

        @Override
        protected void done() {
            timed.remove(this);
            checkTermination();
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - life.clock().monotonicNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    private void requireRunning() {
        if (isShutDown) {
            throw new RejectedExecutionException("the executor has been shut down");
        }
    }

    /** On the carrier too, so the program's thread factory is called from a thread of the process. */
    private void enqueue(Life life, Runnable task) {
        Lane lane = lanes.computeIfAbsent(life, first -> new Lane());
        lane.waiting.add(task);
        if (!lane.idle.isEmpty()) {
            lane.idle.pop().wake();
        } else if (lane.size < Math.max(1, getCorePoolSize())) {
            addWorker(life, lane);
        }
    }

    private void addWorker(Life life, Lane lane) {
        lane.size++;
        life.execute(() -> Threads.start(getThreadFactory().newThread(() -> work(life, lane))));
    }

    private void work(Life life, Lane lane) {
        Strand worker = Strand.current();
        lane.workers.add(worker);
        try {
            while (!lane.waiting.isEmpty() || !isShutDown) {
                if (lane.waiting.isEmpty()) {
                    lane.idle.push(worker);
                    worker.idle(() -> !lane.idle.contains(worker));
                } else {
                    run(lane.waiting.remove());
                }
            }
        } finally {
            lane.workers.remove(worker);
            lane.size--;
            if (!lane.waiting.isEmpty()) {
                addWorker(life, lane);
            }
            checkTermination();
        }
    }

    private void run(Runnable task) {
        boolean unused = Thread.interrupted(); // it was meant for the task before
        beforeExecute(Threads.currentThread(), task);
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            afterExecute(task, e);
            throw e;
        }
        afterExecute(task, null);
    }

    private void checkTermination() {
        if (isShutDown
                && !termination.isDone()
                && lanes.entrySet().stream()
                        .noneMatch(lane -> lane.getKey().host().isAlive() && lane.getValue().size > 0)
                && timed.stream().noneMatch(task -> task.life.host().isAlive())) {
            terminated();
            termination.complete(true);
        }
    }

    /** It would start a real thread. */
    @Override
    public boolean prestartCoreThread() {
        return false;
    }

    @Override
    public int prestartAllCoreThreads() {
        return 0;
    }

    @Override
    public void execute(Runnable task) {
        requireRunning();
        enqueue(Life.current(), Objects.requireNonNull(task));
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new Task<>(task);
    }

    @Override
    public Future<?> submit(Runnable task) {
        return submit(Executors.callable(task));
    }

    @Override
    public <T> Future<T> submit(Runnable task, T result) {
        return submit(Executors.callable(task, result));
    }

    @Override
    public <T> Future<T> submit(Callable<T> task) {
        RunnableFuture<T> future = newTaskFor(task);
        execute(future);
        return future;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return schedule(Executors.callable(task), delay, unit);
    }

    @Override
    public <T> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
        return new Timed<>(task, unit.toNanos(delay), 0);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return new Timed<>(Executors.callable(task), unit.toNanos(delay), positive(unit.toNanos(period)));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        return new Timed<>(Executors.callable(task), unit.toNanos(delay), -positive(unit.toNanos(period)));
    }

    private static long positive(long nanos) {
        if (nanos <= 0) {
            throw new IllegalArgumentException("period: " + nanos + " ns (expected: above 0)");
        }
        return nanos;
    }

    @Override
    public void shutdown() {
        isShutDown = true;
        for (Timed<?> task : List.copyOf(timed)) {
            if (!(task.periodNanos == 0
                    ? getExecuteExistingDelayedTasksAfterShutdownPolicy()
                    : getContinueExistingPeriodicTasksAfterShutdownPolicy())) {
                task.cancel(false);
            }
        }
        for (Lane lane : lanes.values()) {
            lane.idle.forEach(Strand::wake);
            lane.idle.clear();
        }
        checkTermination();
    }

    @Override
    public List<Runnable> shutdownNow() {
        List<Runnable> dropped = new ArrayList<>();
        for (Lane lane : lanes.values()) {
            dropped.addAll(lane.waiting);
            lane.waiting.clear();
            lane.workers.forEach(Strand::interrupt);
        }
        List.copyOf(timed).forEach(task -> task.cancel(false));
        shutdown();
        return dropped;
    }

    @Override
    public boolean isShutdown() {
        return isShutDown;
    }

    @Override
    public boolean isTerminated() {
        return termination.isDone();
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
        return Waits.awaitEnd(termination, unit.toNanos(time));
    }
}
