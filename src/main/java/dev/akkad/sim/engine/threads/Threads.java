package dev.akkad.sim.engine.threads;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Threads. A {@link Thread} that the program has made is never really started: a virtual thread runs it,
 * and these methods lead from one to the other.
 */
public final class Threads {
    private static final String THREAD = "java.lang.Thread";
    private static final String INHERITED = "inheritableThreadLocals";

    private Threads() {}

    private static @Nullable Strand strandOf(Thread thread) {
        Life life = Life.currentOrNull();
        return life == null ? null : life.scheduler().strandOf(thread);
    }

    private static Thread running(Thread thread) {
        Strand strand = strandOf(thread);
        return strand == null ? thread : strand.thread();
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
        Strand reserved = strandOf(thread);
        if (reserved == null) {
            Life life = Life.ofNewThread();
            life.start(strandFor(life, thread));
        } else if (reserved.thread().getState() != Thread.State.NEW) {
            throw new IllegalThreadStateException();
        }
    }

    private static Strand strandFor(Life life, Thread shell) {
        Runnable work =
                Objects.requireNonNullElse(life.scheduler().workOfBuilt().remove(shell), shell);
        Strand strand = new Strand(life, shell.getName(), work, shell);
        // A thread inherits where it is created, not where it is started.
        JdkInternals.set(strand.thread(), INHERITED, JdkInternals.getOrNull(shell, INHERITED));
        life.scheduler().register(strand);
        return strand;
    }

    /** The virtual thread that the JDK's pool starts and interrupts in place of the one that the factory has made. */
    static @Nullable Thread forPool(Life life, @Nullable Thread shell) {
        if (shell == null) {
            return null;
        }
        Strand strand = strandFor(life, shell);
        life.adopt(strand);
        start(shell); // only for the sake of an override
        return strand.thread();
    }

    /** The work is kept aside, because the {@code run} of a virtual thread does nothing. */
    private static Thread built(Thread shell, Runnable work) {
        Life.current().scheduler().workOfBuilt().put(shell, Objects.requireNonNull(work));
        return shell;
    }

    static Thread unnamedVirtual(Runnable work) {
        return built(
                VirtualThreads.unstarted(
                        next -> Border.refuse("Thread.start() by reflection or in a shared library"), "", work),
                work);
    }

    /** The JDK would number the unnamed platform threads of all worlds together. */
    private static ThreadFactory replayable(Thread.Builder builder, ThreadFactory real) {
        boolean isUnnamed = JdkInternals.getOrNull(builder, "name") == null;
        return work -> {
            Thread shell = built(real.newThread(work), work);
            if (isUnnamed && !shell.getName().isEmpty()) {
                shell.setName("Thread-" + threadId(shell));
            }
            return shell;
        };
    }

    @Replaces
    public static Thread unstarted(Thread.Builder builder, Runnable work) {
        return replayable(builder, builder::unstarted).newThread(Objects.requireNonNull(work));
    }

    @Replaces
    public static ThreadFactory factory(Thread.Builder builder) {
        return replayable(builder, builder.factory());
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

    @Replaces
    public static Thread start(Thread.Builder builder, Runnable work) {
        Thread thread = unstarted(builder, work);
        start(thread);
        return thread;
    }

    @Replaces(THREAD)
    public static Thread startVirtualThread(Runnable work) {
        Thread thread = unnamedVirtual(work);
        start(thread);
        return thread;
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
        Strand strand = strandOf(thread);
        return strand == null ? thread.getState() : strand.state();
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
}
