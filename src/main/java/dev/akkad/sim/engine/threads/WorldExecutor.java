package dev.akkad.sim.engine.threads;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Takes the place of ScheduledThreadPoolExecutor, whose tasks and queue read the real clock. */
public class WorldExecutor extends WorldPool implements ScheduledExecutorService {
    /** As in the JDK. */
    private static final long KEEP_ALIVE_MILLIS = 10;

    private long tasksCreated;
    private boolean isStopped;
    private boolean removesOnCancel;
    private boolean keepsPeriodic;
    private boolean keepsDelayed = true;

    public WorldExecutor(int threads) {
        this(threads, Pools.defaultThreadFactory());
    }

    public WorldExecutor(int threads, ThreadFactory factory) {
        this(threads, factory, new AbortPolicy());
    }

    public WorldExecutor(int threads, RejectedExecutionHandler handler) {
        this(threads, Pools.defaultThreadFactory(), handler);
    }

    public WorldExecutor(int threads, ThreadFactory factory, RejectedExecutionHandler handler) {
        super(threads, Integer.MAX_VALUE, KEEP_ALIVE_MILLIS, TimeUnit.MILLISECONDS, new DueQueue(), factory, handler);
    }

    /** A task that is due at a time of its process's clock. */
    private final class Timed<T> extends FutureTask<T> implements RunnableScheduledFuture<T> {
        private final Life life;
        private final long number = tasksCreated++;
        /** Above 0: a fixed rate; below: a fixed delay; 0: once. */
        private final long periodNanos;

        private long dueNanos;
        private RunnableScheduledFuture<T> decorated = this;

        private Timed(Life life, Callable<T> work, long delayNanos, long periodNanos) {
            super(Stages.watch(work));
            this.life = life;
            this.periodNanos = periodNanos;
            this.dueNanos = life.deadline(delayNanos);
        }

        private ScheduledFuture<T> submitAs(RunnableScheduledFuture<T> task) {
            decorated = task;
            if (isShutdown()) {
                rejectTask(task);
            } else {
                enqueue(lane(life), task);
            }
            return task;
        }

        @Override
        public void run() {
            if (!mayRun(this)) {
                cancel(false);
            } else if (!isPeriodic()) {
                super.run();
            } else if (runAndReset()) {
                repeat();
            }
        }

        private void repeat() {
            dueNanos = periodNanos < 0 ? life.deadline(-periodNanos) : dueNanos + periodNanos;
            if (mayRun(this)) {
                enqueue(lane(life), decorated);
            } else {
                decorated.cancel(false);
            }
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            boolean isCancelled = super.cancel(mayInterrupt);
            if (isCancelled && removesOnCancel) {
                remove(this);
            }
            return isCancelled;
        }

        @Override
        public boolean isPeriodic() {
            return periodNanos != 0;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - life.clock().monotonicNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            int byTime = Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
            return byTime == 0 && other instanceof Timed<?> timed ? Long.compare(number, timed.number) : byTime;
        }
    }

    private boolean mayRun(RunnableScheduledFuture<?> task) {
        return !isShutdown()
                || !isStopped
                        && (task.isPeriodic()
                                ? keepsPeriodic
                                : keepsDelayed || task.getDelay(TimeUnit.NANOSECONDS) <= 0);
    }

    private void enqueue(Lane lane, RunnableScheduledFuture<?> task) {
        DueQueue queue = (DueQueue) lane.tasks();
        queue.add(task);
        Runnable handOver = () -> {
            if (queue.hasDue() && !queue.wakeWorker()) {
                onNoIdleWorker(lane);
            }
        };
        long nanos = task.getDelay(TimeUnit.NANOSECONDS);
        if (nanos > 0) {
            lane.life().after(nanos, handOver);
        } else {
            handOver.run();
        }
        onEnqueued(lane);
    }

    void onEnqueued(Lane lane) {
        JdkInternals.call(lane, "ensurePrestart");
    }

    /** A task is due. On the carrier too. */
    void onNoIdleWorker(Lane lane) {}

    protected <T> RunnableScheduledFuture<T> decorateTask(Runnable work, RunnableScheduledFuture<T> task) {
        return task;
    }

    protected <T> RunnableScheduledFuture<T> decorateTask(Callable<T> work, RunnableScheduledFuture<T> task) {
        return task;
    }

    @Override
    public void execute(Runnable task) {
        Future<?> unused = schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Future<?> submit(Runnable task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public <T> Future<T> submit(Runnable task, T result) {
        return schedule(Executors.callable(task, result), 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public <T> Future<T> submit(Callable<T> task) {
        return schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return scheduleNanos(task, unit.toNanos(delay), 0);
    }

    @Override
    public <T> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
        Timed<T> timed = new Timed<>(Life.ofNewThread(), task, unit.toNanos(delay), 0);
        return timed.submitAs(decorateTask(task, timed));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return scheduleNanos(task, unit.toNanos(delay), period(unit.toNanos(period)));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        return scheduleNanos(task, unit.toNanos(delay), -period(unit.toNanos(period)));
    }

    private ScheduledFuture<?> scheduleNanos(Runnable task, long delayNanos, long periodNanos) {
        Timed<Object> timed = new Timed<>(Life.ofNewThread(), Executors.callable(task), delayNanos, periodNanos);
        return timed.submitAs(decorateTask(task, timed));
    }

    /** Spares {@link Life#ofNewThread} its walk of the stack. */
    <T> Future<T> submitForCaller(Callable<T> task) {
        Timed<T> timed = new Timed<>(Life.current(), task, 0, 0);
        return timed.submitAs(timed);
    }

    private static long period(long nanos) {
        if (nanos <= 0) {
            throw new IllegalArgumentException("period: " + nanos + " ns (expected: above 0)");
        }
        return Math.max(Life.DELAY_NANOS_MIN, Math.min(nanos, Long.MAX_VALUE / 2));
    }

    @Override
    public void shutdown() {
        super.shutdown();
        applyShutdownPolicies();
    }

    @Override
    public List<Runnable> shutdownNow() {
        isStopped = true;
        return super.shutdownNow();
    }

    private void applyShutdownPolicies() {
        if (!isShutdown()) {
            return;
        }
        for (Lane lane : liveLanes()) {
            for (Runnable queued : lane.tasks()) {
                if (queued instanceof RunnableScheduledFuture<?> task && !mayRun(task)) {
                    task.cancel(false);
                }
            }
            lane.purge();
        }
    }

    public boolean getRemoveOnCancelPolicy() {
        return removesOnCancel;
    }

    public void setRemoveOnCancelPolicy(boolean value) {
        removesOnCancel = value;
    }

    public boolean getContinueExistingPeriodicTasksAfterShutdownPolicy() {
        return keepsPeriodic;
    }

    public void setContinueExistingPeriodicTasksAfterShutdownPolicy(boolean value) {
        keepsPeriodic = value;
        applyShutdownPolicies();
    }

    public boolean getExecuteExistingDelayedTasksAfterShutdownPolicy() {
        return keepsDelayed;
    }

    public void setExecuteExistingDelayedTasksAfterShutdownPolicy(boolean value) {
        keepsDelayed = value;
        applyShutdownPolicies();
    }
}
