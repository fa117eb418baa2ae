package dev.akkad.sim.engine.threads;

import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.SimClock;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One process of the user's, from its start to its end or its death. A restart is another life. */
public final class Life {
    /** For a carrier: whose clock the code sees that runs between turns. */
    private static final ThreadLocal<Life> OF_CARRIER = new ThreadLocal<>();

    /** Longer delays never end; a deadline this far off cannot overflow. */
    private static final long DELAY_NANOS_MAX = TimeUnit.DAYS.toNanos(365);

    /** So that a loop of the shortest sleeps lets a minute pass in a million turns. */
    static final long DELAY_NANOS_MIN = TimeUnit.MICROSECONDS.toNanos(50);

    private record Timer(long dueNanos, long number, Runnable work) {}

    private final Scheduler scheduler;
    private final String name;
    private final Host host;
    private final SimClock clock;
    private final Random random;
    private final Set<Strand> strands = new LinkedHashSet<>();
    /** The loop takes equal times at random, but executors promise the order of submission. */
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::dueNanos).thenComparingLong(Timer::number));

    private final Queue<Object> vertxOffered = new ArrayDeque<>();
    private final Set<Thread> started = Collections.newSetFromMap(new WeakHashMap<>());
    private final Set<Runnable> cleanUps = new LinkedHashSet<>();
    private final Set<Phaser> phasersJoined = new LinkedHashSet<>();
    private final ShutdownHooks hooks = new ShutdownHooks();
    private long timersSet;

    public Life(Scheduler scheduler, String name, SimClock clock, long seed) {
        this.scheduler = scheduler;
        this.name = name;
        this.host = scheduler.loop().host(name);
        this.clock = clock;
        this.random = new Random(seed);
        scheduler.lives().add(this);
    }

    /** Null outside a world. */
    static @Nullable Life currentOrNull() {
        Strand strand = Strand.currentOrNull();
        return strand == null ? OF_CARRIER.get() : strand.life();
    }

    static Life current() {
        Life life = currentOrNull();
        if (life == null) {
            throw Strand.outside();
        }
        return life;
    }

    /** A client is of one process: another's call through it would outlive that process, or never be answered. */
    public void requireOwnThread() {
        Life caller = Strand.current().life();
        if (!caller.equals(this)) {
            throw new IllegalStateException(
                    caller.name + " uses a client of " + (host.isAlive() ? name : "a process that has ended, " + name));
        }
    }

    /** On the carrier. It then owns what is of no process: claims, and the threads of static initializers. */
    public void makeLasting() {
        OF_CARRIER.set(this);
        scheduler.lasting(this);
    }

    /**
     * Whose a thread is that starts now. One that a class starts for itself serves all processes, and outlives each.
     */
    static Life ofNewThread() {
        Life life = current();
        boolean isOfClass = StackWalker.getInstance().walk(frames -> frames.anyMatch(Statics::isInitializer));
        return isOfClass ? Objects.requireNonNullElse(life.scheduler.lasting(), life) : life;
    }

    public String name() {
        return name;
    }

    public Host host() {
        return host;
    }

    public SimClock clock() {
        return clock;
    }

    public Random random() {
        return random;
    }

    /** See {@link Border#vertx}. */
    public Queue<Object> vertxOffered() {
        return vertxOffered;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    /** Starts a thread that the program does not hold. */
    public void execute(Runnable work) {
        start(new Strand(this, name, work, null));
    }

    /** Starts a thread for the program to hold. */
    public Thread start(Runnable work) {
        Strand strand = new Strand(this, name, work, null);
        scheduler.register(strand);
        start(strand);
        return strand.thread();
    }

    void start(Strand strand) {
        adopt(strand);
        VirtualThreads.startUntracked(strand.thread());
    }

    /** For a thread that is about to start. */
    void adopt(Strand strand) {
        strands.add(strand);
        started.add(strand.thread());
        strand.thread().setContextClassLoader(scheduler.classes());
    }

    ShutdownHooks hooks() {
        return hooks;
    }

    /** What its monotonic clock shows after this time; it does not overflow. */
    long deadline(long nanos) {
        return clock.monotonicNanos() + Math.max(0, Math.min(nanos, Long.MAX_VALUE / 2));
    }

    boolean hasStarted(Thread thread) {
        return started.contains(thread);
    }

    /** What {@link #end} runs, on the carrier. None of it may be the program's code. */
    Set<Runnable> cleanUps() {
        return cleanUps;
    }

    /** See {@link Barriers#arriveAndAwaitAdvance}. */
    Set<Phaser> phasersJoined() {
        return phasersJoined;
    }

    void ended(Strand strand) {
        strands.remove(strand);
    }

    /** Runs {@code work} on the carrier after this time on the process's clock, unless the process has died. */
    public void after(long nanos, Runnable work) {
        if (nanos < DELAY_NANOS_MAX) {
            // Rounded up, so that the clock then shows the whole delay.
            long ofTheWorld = (long) Math.ceil(Math.max(DELAY_NANOS_MIN, nanos) / clock.rate()) + 1;
            timers.add(new Timer(scheduler.loop().nowNanos() + ofTheWorld, timersSet++, work));
            scheduler.onLoop(() -> scheduler
                    .loop()
                    .later(host, ofTheWorld, () -> timers.remove().work().run()));
        }
    }

    /** On the carrier. Its threads never run again, and others may take their monitors and locks. */
    public void end() {
        scheduler.loop().crash(host);
        scheduler.monitors().abandon(this);
        scheduler.lives().remove(this);
        if (strands.stream().anyMatch(Strand::isInCallback)) {
            scheduler.lives().forEach(other -> other.strands.forEach(Strand::wakeIfJoinedIsDone));
        }
        strands.forEach(Strand::abandon);
        strands.clear();
        scheduler.locks().abandon(this);
        cleanUps.forEach(Runnable::run);
        cleanUps.clear();
    }

    /** Where each of its threads stands, but for those of a pool that have nothing to do. */
    public List<StackTraceElement[]> stacks() {
        return strands.stream()
                .filter(strand -> !strand.isIdle())
                .map(strand -> strand.thread().getStackTrace())
                .toList();
    }
}
