package dev.akkad.sim.engine.threads;

import dev.akkad.sim.loop.Loop;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the threads of one world's processes as tasks of its loop, on the thread that made it: the carrier. */
public final class Scheduler {
    /** How long a thread may wait for a monitor that a thread outside the world holds, such as that of the console. */
    private static final long FOREIGN_MONITOR_SECONDS = 2;

    /** What the world hears of its threads. Called on the carrier or on the thread whose turn it is. */
    public interface Listener {
        /** A thread has ended with an exception. */
        void failed(Life life, Throwable failure);

        /** The program has used something that cannot be replayed. @param where the stack of the thread that did */
        void crossed(Life life, String what, StackTraceElement[] where);

        /** The user's own code has asked for the real time, and got the process's. */
        void noticed(String call);

        /** On the carrier. */
        void afterTurn(Life life);
    }

    private record Woken(Strand strand, Runnable continuation, String by) {}

    private final Loop loop;
    private final ClassLoader classes;
    private final Listener listener;
    private final Thread carrier = Thread.currentThread();
    private final Set<Life> lives = new LinkedHashSet<>();
    private final Monitors monitors = new Monitors();
    private final Locks locks = new Locks();
    private final UnseenAssertions assertions = new UnseenAssertions();
    private final ForkJoinPool commonPool = new PlainForkJoinPool();
    private final IdentityHashMap<Thread, Runnable> workOfBuilt = new IdentityHashMap<>();

    /** What a thread has asked of the loop, which only the carrier may touch. */
    private final Queue<Runnable> outbox = new ArrayDeque<>();

    private final BlockingQueue<Woken> wokenFromOutside = new LinkedBlockingQueue<>();

    /** The threads that the program holds, by the object that it knows each as. */
    private final IdentityHashMap<Thread, Strand> strands = new IdentityHashMap<>();

    private volatile @Nullable Strand mounted;
    private @Nullable Queue<Runnable> diverted;
    private int pools;
    private @Nullable Life lasting;
    private final IdentityHashMap<Thread, Long> ids = new IdentityHashMap<>();

    /** @param classes the context class loader of every thread */
    public Scheduler(Loop loop, ClassLoader classes, Listener listener) {
        this.loop = loop;
        this.classes = classes;
        this.listener = listener;
    }

    /** Runs {@code work} on the carrier: now, or when the current turn is over. */
    public void onLoop(Runnable work) {
        if (mounted == null) {
            work.run();
        } else {
            outbox.add(work);
        }
    }

    /** The stack of the thread whose turn it is, or else of the carrier. From any thread. */
    public StackTraceElement[] runningStack() {
        Strand strand = mounted;
        return (strand == null ? carrier : strand.thread()).getStackTrace();
    }

    void lasting(Life life) {
        lasting = life;
    }

    @Nullable
    Life lasting() {
        return lasting;
    }

    /** The JVM's own ids depend on what has run before. */
    long idOf(Thread thread) {
        return ids.computeIfAbsent(thread, first -> ids.size() + 1L);
    }

    Loop loop() {
        return loop;
    }

    Listener listener() {
        return listener;
    }

    /** Those that have not ended. */
    Set<Life> lives() {
        return lives;
    }

    Locks locks() {
        return locks;
    }

    Monitors monitors() {
        return monitors;
    }

    @Nullable
    Strand strandOf(Thread thread) {
        return strands.get(thread);
    }

    ClassLoader classes() {
        return classes;
    }

    public UnseenAssertions assertions() {
        return assertions;
    }

    /** What the unstarted threads of a {@code Thread.Builder} will run. */
    IdentityHashMap<Thread, Runnable> workOfBuilt() {
        return workOfBuilt;
    }

    int nextPoolNumber() {
        return ++pools;
    }

    ForkJoinPool commonPool() {
        return commonPool;
    }

    /** On the carrier, for a waiting thread. It runs at once, so that no other interrupt can merge with this one. */
    void interruptAndRun(Strand strand) {
        Queue<Runnable> continuations = new ArrayDeque<>(1);
        diverted = continuations;
        strand.thread().interrupt();
        diverted = null;
        continuations.forEach(continuation -> turn(strand, continuation));
    }

    /** From now on, what is asked of {@code strand.known()} is done to its virtual thread. */
    void register(Strand strand) {
        strands.put(strand.known(), strand);
    }

    /** The JDK calls this on whichever thread lets {@code strand} go on. */
    void ready(Strand strand, Runnable continuation) {
        Thread caller = Thread.currentThread();
        Strand running = mounted;
        if (caller.equals(carrier) && diverted != null) {
            diverted.add(continuation);
        } else if (caller.equals(carrier) || running != null && caller.equals(running.thread())) {
            onLoop(() -> loop.submit(strand.life().host(), () -> turn(strand, continuation)));
        } else {
            wokenFromOutside.add(new Woken(strand, continuation, caller.getName()));
        }
    }

    private void turn(Strand strand, Runnable continuation) {
        mounted = strand;
        try {
            for (Runnable next = continuation; next != null; next = afterForeignMonitor(strand)) {
                next.run();
            }
        } finally {
            mounted = null;
        }
        if (strand.thread().getState() == Thread.State.TIMED_WAITING) {
            strand.crossed("waits on the real clock");
        }
        strand.afterTurn();
        locks.afterTurn(strand.life());
        checkWakers();
        for (Runnable work = outbox.poll(); work != null; work = outbox.poll()) {
            work.run();
        }
        listener.afterTurn(strand.life());
    }

    /** The world stands still meanwhile, so that the wait leaves no trace. Null if the thread is not blocked. */
    private @Nullable Runnable afterForeignMonitor(Strand strand) {
        boolean isBlocked = strand.thread().getState() == Thread.State.BLOCKED;
        if (!isBlocked && wokenFromOutside.isEmpty()) {
            return null;
        }
        try {
            Woken woken = wokenFromOutside.poll(FOREIGN_MONITOR_SECONDS, TimeUnit.SECONDS);
            if (woken == null) {
                strand.crossed("waits for a monitor of the JDK or of a shared library, whose holder waits too");
            } else if (woken.strand().equals(strand) && woken.by().equals("VirtualThread-unblocker")) {
                return woken.continuation();
            } else {
                report(woken);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    /** Reports threads that a thread outside the world has woken. */
    public void checkWakers() {
        for (Woken woken = wokenFromOutside.poll(); woken != null; woken = wokenFromOutside.poll()) {
            report(woken);
        }
    }

    private static void report(Woken woken) {
        woken.strand().crossed("was woken by the real thread \"" + woken.by() + "\"");
    }
}
