package dev.akkad.member.system;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.concurrent.BlockContext;
import scala.concurrent.CanAwait;

/**
 * The lanes of one actor system and the threads that they share, one per lane. This replaces Akka's pools on the hot
 * path, because those wake a thread forevery hop between dispatchers.
 *
 * <p>A task submitted from outside wakes a thread. A task submitted by one of these threads does not: that thread runs
 * it after its current task. It wakes another thread only before a task that may take long, or if a lane has already
 * waited too long.
 *
 * <p>So an actor on a lane must never block waiting for another actor: the task that it waits for may be queued for its
 * own thread. The exception is a task that declares its blocking ({@code scala.concurrent.blocking}, as Akka does while
 * another thread creates an extension). It gives up its lane, and a new thread takes over.
 */
final class Lanes {
    private static final ThreadLocal<@Nullable Lanes> OF_THIS_THREAD = new ThreadLocal<>();

    /** The number of blocking tasks that may have given up their lanes; further ones block their lanes. */
    static final int ASIDE_MAX = 32;

    /** This and {@link #idle} are guarded by {@code this}, which is held only briefly. */
    private final Map<Lane, Line> lines = new EnumMap<>(Lane.class);

    private final Deque<Worker> idle = new ArrayDeque<>();
    private final ThreadFactory threads;
    private int aside;
    /** Replacement threads that are no longer needed, because the blocking task has finished. */
    private int surplus;

    private boolean isClosed;

    private static final class Line {
        private final Lane lane;
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private boolean isTaken;
        /** Unfinished blocking tasks that gave up this lane. */
        private int aside;

        private long sinceNanos;

        Line(Lane lane) {
            this.lane = lane;
        }

        boolean waits() {
            return !isTaken && !tasks.isEmpty();
        }

        boolean waitsTooLong() {
            return System.nanoTime() - sinceNanos > lane.patienceNanos();
        }

        void add(Runnable task) {
            if (tasks.isEmpty()) {
                sinceNanos = System.nanoTime();
            }
            tasks.add(task);
        }

        Runnable take() {
            isTaken = true;
            return tasks.remove();
        }

        void leave() {
            isTaken = false;
            sinceNanos = System.nanoTime();
        }
    }

    Lanes(ThreadFactory threads) {
        for (Lane lane : Lane.values()) {
            lines.put(lane, new Line(lane));
        }
        this.threads = threads;
        for (int i = 0; i < Lane.values().length; i++) {
            startWorker();
        }
    }

    private void startWorker() {
        Worker worker = new Worker();
        Thread thread = threads.newThread(worker);
        worker.thread = thread;
        thread.start();
    }

    void execute(Lane lane, Runnable task) {
        Worker woken = give(lane, task, OF_THIS_THREAD.get() == this);
        if (woken != null) {
            woken.wake();
        }
    }

    private synchronized @Nullable Worker give(Lane lane, Runnable task, boolean isOurs) {
        Line line = line(lane);
        line.add(task);
        return isOurs || line.isTaken ? null : idle.pollLast();
    }

    private Line line(Lane lane) {
        return Objects.requireNonNull(lines.get(lane));
    }

    /** Whether the lane has no queued or running task. */
    synchronized boolean isQuiet(Lane lane) {
        Line line = line(lane);
        return !line.isTaken && line.aside == 0 && line.tasks.isEmpty();
    }

    /** The threads exit once all queued tasks have run. */
    void close() {
        List<Worker> woken;
        synchronized (this) {
            isClosed = true;
            woken = List.copyOf(idle);
            idle.clear();
        }
        woken.forEach(Worker::wake);
    }

    private @Nullable Line firstWaiting() {
        for (Line line : lines.values()) {
            if (line.waits()) {
                return line;
            }
        }
        return null;
    }

    /** An idle worker to wake, if another lane cannot wait for the current thread. */
    private @Nullable Worker helperWhile(Lane running) {
        for (Line line : lines.values()) {
            if (line.waits() && (running.mayTakeLong() || line.waitsTooLong())) {
                return idle.pollLast();
            }
        }
        return null;
    }

    private final class Worker implements Runnable, BlockContext {
        private @Nullable Thread thread;
        private @Nullable Worker helper;
        private volatile boolean isParked;
        private boolean isEnded;
        /** The queue that the current task came from. */
        private @Nullable Line line;
        /** Whether the current task has given up its lane in order to block. */
        private boolean hasLeft;

        void wake() {
            isParked = false;
            LockSupport.unpark(thread);
        }

        @Override
        public void run() {
            BlockContext.withBlockContext(this, () -> {
                work();
                return this;
            });
        }

        private void work() {
            OF_THIS_THREAD.set(Lanes.this);
            while (!isEnded) {
                Runnable task = next();
                if (helper != null) {
                    helper.wake();
                    helper = null;
                }
                if (task == null) {
                    park();
                } else {
                    perform(task);
                }
            }
        }

        /** Releases the previous task's lane and takes the next task; null means park or exit. */
        private @Nullable Runnable next() {
            synchronized (Lanes.this) {
                leave();
                Line first = firstWaiting();
                if (first != null) {
                    line = first;
                    Runnable task = first.take();
                    helper = helperWhile(first.lane);
                    return task;
                }
                if (isClosed) {
                    isEnded = true;
                } else if (surplus > 0) {
                    surplus--;
                    isEnded = true;
                } else {
                    isParked = true;
                    idle.addLast(this);
                }
                return null;
            }
        }

        private void leave() {
            if (line != null && hasLeft) {
                line.aside--;
                aside--;
                surplus++;
            } else if (line != null) {
                line.leave();
            }
            line = null;
            hasLeft = false;
        }

        private void perform(Runnable task) {
            try {
                task.run();
            } catch (Throwable fatal) { // Akka catches everything that is not fatal
                Thread self = Thread.currentThread();
                self.getUncaughtExceptionHandler().uncaughtException(self, fatal);
            } finally {
                boolean unused = Thread.interrupted();
            }
        }

        @Override
        public <T> T blockOn(Function0<T> wait, CanAwait permission) {
            if (!hasLeft) {
                stepAside();
            }
            OF_THIS_THREAD.remove(); // tasks submitted while blocking must wake another thread
            try {
                return wait.apply();
            } finally {
                OF_THIS_THREAD.set(Lanes.this);
            }
        }

        /** Gives up the lane and starts a replacement thread. */
        private void stepAside() {
            synchronized (Lanes.this) {
                if (line == null || aside == ASIDE_MAX) {
                    return;
                }
                aside++;
                hasLeft = true;
                line.leave();
                line.aside++;
            }
            startWorker();
        }

        private void park() {
            while (isParked) {
                LockSupport.park(Lanes.this);
            }
        }
    }
}
