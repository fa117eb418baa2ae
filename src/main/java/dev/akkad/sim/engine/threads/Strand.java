package dev.akkad.sim.engine.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One thread of a process. */
final class Strand {
    static final long FOR_EVER = Long.MAX_VALUE;

    private static final ThreadLocal<Strand> CURRENT = new ThreadLocal<>();

    private final Life life;
    private final Thread thread;
    private final @Nullable Thread shell;
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    /** The program's own permit of LockSupport. Our waits use up the real one. */
    private boolean hasPermit;

    /** How often the program has interrupted it; our time-outs do that too. */
    private long interrupts;

    private boolean isIdle;
    private Thread.State waitsAs = Thread.State.WAITING;
    private @Nullable Condition lastCondition;
    private @Nullable CompletableFuture<?> lastJoined;

    /** @param shell the program's own object for this thread, which is never really started */
    Strand(Life life, String name, Runnable work, @Nullable Thread shell) {
        this.life = life;
        this.shell = shell;
        this.thread = VirtualThreads.unstarted(next -> life.scheduler().ready(this, next), name, () -> run(work));
    }

    static @Nullable Strand currentOrNull() {
        return CURRENT.get();
    }

    static Strand current() {
        Strand strand = CURRENT.get();
        if (strand == null) {
            throw outside();
        }
        return strand;
    }

    static IllegalStateException outside() {
        return new IllegalStateException("only a thread of a simulated process can do this, not \""
                + Thread.currentThread().getName() + "\"; a claim must not wait");
    }

    private void run(Runnable work) {
        CURRENT.set(this);
        try {
            runReporting(work);
        } finally {
            life.ended(this);
            end.complete(true);
        }
    }

    /** An exception goes to the thread's handler, or else fails the world. */
    void runReporting(Runnable work) {
        try {
            work.run();
        } catch (Throwable failure) {
            Thread.UncaughtExceptionHandler handler = known().getUncaughtExceptionHandler();
            if (handler == null || handler instanceof ThreadGroup || failure instanceof AssertionError) {
                life.scheduler().listener().failed(life, failure);
            } else {
                handler.uncaughtException(known(), failure);
            }
        }
    }

    Life life() {
        return life;
    }

    /** The virtual thread. */
    Thread thread() {
        return thread;
    }

    /** What the program takes for this thread. */
    Thread known() {
        return shell == null ? thread : shell;
    }

    CompletableFuture<Boolean> end() {
        return end;
    }

    void afterTurn() {
        if (LockSupport.getBlocker(thread) instanceof Condition condition) {
            lastCondition = condition;
        }
    }

    /** The caller is about to wait for it. The JDK does not tell which future a thread waits for. */
    static void joins(Future<?> future) {
        Strand strand = CURRENT.get();
        if (strand != null && future instanceof CompletableFuture<?> completable) {
            strand.lastJoined = completable;
        }
    }

    boolean isInCallback() {
        return !isIdle
                && Stream.of(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("postComplete")
                                && frame.getClassName().equals(CompletableFuture.class.getName()));
    }

    void wakeIfJoinedIsDone() {
        if (lastJoined != null) {
            WaitQueues.wakeIfDone(thread, lastJoined);
        }
    }

    /** Its process has ended. */
    void abandon() {
        WaitQueues.remove(thread, lastCondition);
        end.complete(true);
    }

    void crossed(String what) {
        life.scheduler().listener().crossed(life, what, thread.getStackTrace());
    }

    /** Lets it look again at what it waits for. */
    void wake() {
        LockSupport.unpark(thread);
    }

    /** Waits until {@code isOver} holds, the time has passed, or the thread is interrupted; it then stays so. */
    void await(BooleanSupplier isOver, long nanos) {
        AtomicBoolean isDue = new AtomicBoolean();
        life.after(nanos, () -> {
            if (!isDue.getAndSet(true)) {
                wake();
            }
        });
        Thread.State before = waitsAs;
        waitsAs = nanos == FOR_EVER ? before : Thread.State.TIMED_WAITING;
        while (!isOver.getAsBoolean() && !isDue.get() && !thread.isInterrupted()) {
            LockSupport.park();
        }
        waitsAs = before;
        isDue.set(true);
    }

    void interrupt() {
        interrupts++;
        thread.interrupt();
    }

    long interrupts() {
        return interrupts;
    }

    /** @param isNow whether it waits for a pool's next task */
    void idle(boolean isNow) {
        isIdle = isNow;
    }

    /** To the JDK all our waits look alike. */
    void waitsAs(Thread.State state) {
        waitsAs = state;
    }

    Thread.State state() {
        Thread.State real = end.isDone() ? Thread.State.TERMINATED : thread.getState();
        return real == Thread.State.WAITING ? waitsAs : real;
    }

    boolean isIdle() {
        return isIdle;
    }

    void park(long nanos) {
        await(() -> hasPermit, nanos);
        hasPermit = false;
    }

    void unpark() {
        hasPermit = true;
        wake();
    }
}
