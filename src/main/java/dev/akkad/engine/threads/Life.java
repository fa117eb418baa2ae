package dev.akkad.engine.threads;

import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.SimClock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One process of the user's, from its start to its end or its death. A restart is another life. */
public final class Life {
    /** For a carrier: whose clock the code sees that runs between turns. */
    private static final ThreadLocal<Life> OF_CARRIER = new ThreadLocal<>();

    /** Longer delays never end; a deadline this far off cannot overflow. */
    private static final long DELAY_NANOS_MAX = TimeUnit.DAYS.toNanos(365);

    private final Scheduler scheduler;
    private final String name;
    private final Host host;
    private final SimClock clock;
    private final Random random;
    private final Set<Strand> strands = new LinkedHashSet<>();

    public Life(Scheduler scheduler, String name, SimClock clock, long seed) {
        this.scheduler = scheduler;
        this.name = name;
        this.host = scheduler.loop().host(name);
        this.clock = clock;
        this.random = new Random(seed);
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

    /** Code of the user's that the calling thread runs between turns counts as this process's. */
    public void lendToCarrier() {
        OF_CARRIER.set(this);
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
        strands.add(strand);
        scheduler.start(strand);
    }

    void ended(Strand strand) {
        strands.remove(strand);
    }

    /** Runs {@code work} on the carrier after this time on the process's clock, unless the process has died. */
    public void after(long nanos, Runnable work) {
        if (nanos < DELAY_NANOS_MAX) {
            // Rounded up, so that the clock then shows the whole delay.
            long ofTheWorld = (long) Math.ceil(Math.max(0, nanos) / clock.rate()) + 1;
            scheduler.onLoop(() -> scheduler.loop().later(host, ofTheWorld, work));
        }
    }

    /** On the carrier. Its threads never run again, and others may take their monitors. */
    public void end() {
        scheduler.loop().crash(host);
        scheduler.monitors().abandon(this);
        strands.clear();
    }

    /** Where each of its threads stands. */
    public List<StackTraceElement[]> stacks() {
        return strands.stream().map(strand -> strand.thread().getStackTrace()).toList();
    }
}
