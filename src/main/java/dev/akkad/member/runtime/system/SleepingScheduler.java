package dev.akkad.member.runtime.system;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's scheduler on the JDK's timer, which sleeps until something is due. Akka's own wakes every 10 ms, and rounds
 * each delay up to that. Akka instantiates this one by class name.
 */
public final class SleepingScheduler extends AbstractScheduler implements Closeable {
    private static final double FREQUENCY_MAX = 1e4;

    private final LoggingAdapter log;
    private final ScheduledThreadPoolExecutor timer;

    /** Tasks that Akka wants run even if the scheduler closes first, such as the shutdown of a dispatcher. */
    private final Set<Once> owedAtClose = ConcurrentHashMap.newKeySet();

    @SuppressWarnings("unused") // the signature that Akka calls by reflection
    public SleepingScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.log = log;
        this.timer = new ScheduledThreadPoolExecutor(1, threads);
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** A task that is either run or cancelled, never both. */
    private final class Once implements Runnable {
        private final AtomicBoolean isTaken = new AtomicBoolean();
        private final Runnable work;
        private final ExecutionContext executor;

        Once(Runnable work, ExecutionContext executor) {
            this.work = work;
            this.executor = executor;
        }

        boolean take() {
            owedAtClose.remove(this);
            return isTaken.compareAndSet(false, true);
        }

        @Override
        public void run() {
            if (take()) {
                hand(work, executor);
            }
        }
    }

    private record Handle(Future<?> due, Supplier<Boolean> isInTime) implements Cancellable {
        @Override
        public boolean cancel() {
            boolean inTime = isInTime.get();
            if (inTime) {
                due.cancel(false);
            }
            return inTime;
        }

        @Override
        public boolean isCancelled() {
            return due.isCancelled();
        }
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable work, ExecutionContext executor) {
        Once once = new Once(work, executor);
        Future<?> due = enqueue(() -> timer.schedule(once, delay.toNanos(), TimeUnit.NANOSECONDS));
        if (work instanceof Scheduler.TaskRunOnClose) {
            owedAtClose.add(once);
            if (once.isTaken.get() || timer.isShutdown()) {
                once.run(); // the timer or close() came first, and missed it in the set
            }
        }
        return new Handle(due, once::take);
    }

    @Override
    @SuppressWarnings("deprecation") // deprecated for callers; Akka's fixed-rate timers still use it
    public Cancellable schedule(
            FiniteDuration initialDelay, FiniteDuration interval, Runnable work, ExecutionContext executor) {
        Future<?> due = enqueue(() -> timer.scheduleAtFixedRate(
                () -> hand(work, executor), initialDelay.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS));
        return new Handle(due, () -> !due.isDone());
    }

    private static Future<?> enqueue(Supplier<Future<?>> scheduling) {
        try {
            return scheduling.get();
        } catch (RejectedExecutionException e) {
            // Akka recognizes a closed scheduler by this exception and its cause.
            throw new IllegalStateException("the scheduler is closed", new SchedulerException(e.toString()));
        }
    }

    /** The JDK's timer would keep a failure in a future that nobody reads. */
    private void hand(Runnable work, ExecutionContext executor) {
        try {
            executor.execute(work);
        } catch (RuntimeException e) {
            log.error(e, "a timer's task failed");
        } catch (Error fatal) {
            Thread self = Thread.currentThread();
            self.getUncaughtExceptionHandler().uncaughtException(self, fatal);
        }
    }

    @Override
    public void close() {
        timer.shutdown();
        owedAtClose.forEach(Once::run);
    }

    @Override
    public double maxFrequency() {
        return FREQUENCY_MAX;
    }
}
