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
 * The lanes of one actor system and their threads.
 *
 * <p>Work from outside wakes a thread. Work from one of the threads here does not: it goes on with it when its piece is
 * done. It wakes another only before a piece that may take long, or for a lane that has waited too long already; and so
 * does any work that comes from outside, such as Raft's ticks.
 *
 * <p>A piece that says that it blocks ({@code scala.concurrent.blocking}, as Akka does while it waits for an extension
 * that somebody else makes) leaves its lane: what it waits for may need the very lane. Another thread goes on there.
 */
final class Lanes {
    private static final ThreadLocal<@Nullable Lanes> OF_THIS_THREAD = new ThreadLocal<>();

    /** Pieces that may be beside their lanes at a time; more of them hold their lanes up. */
    static final int ASIDE_MAX = 32;

    /** This and {@link #idle} are guarded by {@code this}, for some instructions at a time. */
    private final Map<Lane, Line> lines = new EnumMap<>(Lane.class);

    private final Deque<Worker> idle = new ArrayDeque<>();
    private final ThreadFactory threads;
    private int aside;
    /** Threads beyond one for each lane: those that took the place of what has blocked and is done. */
    private int surplus;

    private boolean isClosed;

    private static final class Line {
        private final Lane lane;
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private boolean isTaken;
        /** Pieces that have left to block and are not done. */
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

    /** Whether nothing of a lane waits or runs. */
    synchronized boolean isQuiet(Lane lane) {
        Line line = line(lane);
        return !line.isTaken && line.aside == 0 && line.tasks.isEmpty();
    }

    /** The threads end when nothing is left. */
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

    /** Who sees to the other lanes that wait, if somebody must. */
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
        /** Whose piece this does. */
        private @Nullable Line line;
        /** Whether the piece blocks, or has blocked, and others go on with its line. */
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

        /** Leaves the line of the last piece; null when there is nothing to do but to park, or to end. */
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
            } catch (Throwable fatal) { // Akka lets nothing else through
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
            OF_THIS_THREAD.remove(); // nobody here goes on with what it gives meanwhile
            try {
                return wait.apply();
            } finally {
                OF_THIS_THREAD.set(Lanes.this);
            }
        }

        /** Another thread takes this one's place, until the piece is done. */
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
