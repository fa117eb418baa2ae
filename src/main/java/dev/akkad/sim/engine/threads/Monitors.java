package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * {@code synchronized}, {@code wait} and {@code notify} for rewritten classes. The JVM's own monitors would wake a
 * waiting thread from a real one, at a moment that no seed decides.
 */
public final class Monitors {
    private static final class Monitor {
        private final List<Strand> entering = new ArrayList<>();
        private final List<Strand> waiting = new ArrayList<>();
        /** Chosen by {@code notify}, and not yet back in the monitor. */
        private final List<Strand> notified = new ArrayList<>();

        private @Nullable Strand owner;
        private int depth;

        private void acquire(Strand strand) {
            if (owner != null && !strand.equals(owner)) {
                entering.add(strand);
                strand.waitsAs(Thread.State.BLOCKED);
                boolean wasInterrupted = false;
                while (owner != null) {
                    wasInterrupted |= Thread.interrupted();
                    strand.await(() -> owner == null, Strand.FOR_EVER);
                }
                entering.remove(strand);
                strand.waitsAs(Thread.State.WAITING);
                if (wasInterrupted) {
                    strand.thread().interrupt();
                }
            }
            owner = strand;
            depth++;
        }

        /** All may try, so the seed decides who is next. */
        private void release() {
            owner = null;
            depth = 0;
            entering.forEach(Strand::wake);
        }

        private void notifyOne() {
            if (!waiting.isEmpty()) {
                Strand first = waiting.remove(0);
                notified.add(first);
                first.wake();
            }
        }

        private boolean isUnused() {
            return owner == null && entering.isEmpty() && waiting.isEmpty() && notified.isEmpty();
        }
    }

    private final IdentityHashMap<Object, Monitor> byObject = new IdentityHashMap<>();
    /** The same monitors, in an order that replays. */
    private final Set<Monitor> used = new LinkedHashSet<>();

    Monitors() {}

    /** Between turns no other thread runs, so code on the carrier needs no monitor. */
    public static void enter(Object lock) {
        Objects.requireNonNull(lock);
        Strand strand = Strand.currentOrNull();
        if (strand != null) {
            strand.life().scheduler().monitors().of(lock).acquire(strand);
        }
    }

    public static void exit(Object lock) {
        Strand strand = Strand.currentOrNull();
        if (strand != null) {
            strand.life().scheduler().monitors().leave(lock);
        }
    }

    private Monitor of(Object lock) {
        Monitor monitor = byObject.computeIfAbsent(lock, first -> new Monitor());
        used.add(monitor);
        return monitor;
    }

    private void leave(Object lock) {
        Monitor monitor = byObject.get(lock);
        if (monitor != null && --monitor.depth == 0) {
            monitor.release();
            if (monitor.isUnused()) {
                byObject.remove(lock);
                used.remove(monitor);
            }
        }
    }

    /** Processes share static fields, and so monitors. */
    void abandon(Life dead) {
        for (Monitor monitor : used) {
            monitor.entering.removeIf(strand -> strand.life().equals(dead));
            monitor.waiting.removeIf(strand -> strand.life().equals(dead));
            for (Strand strand : List.copyOf(monitor.notified)) {
                if (strand.life().equals(dead)) {
                    monitor.notified.remove(strand);
                    monitor.notifyOne();
                }
            }
            if (monitor.owner != null && monitor.owner.life().equals(dead)) {
                monitor.release();
            }
        }
    }

    private static Monitor held(Object lock) {
        if (!holdsLock(lock)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return Life.current().scheduler().monitors().of(lock);
    }

    @Replaces("java.lang.Thread")
    public static boolean holdsLock(Object lock) {
        Strand strand = Strand.currentOrNull();
        if (strand == null) {
            return true;
        }
        Monitor monitor = strand.life().scheduler().monitors().byObject.get(lock);
        return monitor != null && strand.equals(monitor.owner);
    }

    @Replaces(name = "wait")
    public static void await(Object lock) throws InterruptedException {
        await(lock, 0, 0);
    }

    @Replaces(name = "wait")
    public static void await(Object lock, long millis) throws InterruptedException {
        await(lock, millis, 0);
    }

    @Replaces(name = "wait")
    public static void await(Object lock, long millis, int nanos) throws InterruptedException {
        Strand strand = Strand.current();
        Monitor monitor = held(lock);
        int depth = monitor.depth;
        monitor.waiting.add(strand);
        monitor.release();
        strand.await(() -> !monitor.waiting.contains(strand), Waits.nanosOrForEver(millis, nanos));
        boolean isNotified = !monitor.waiting.remove(strand);
        // Looked up again: while nobody waited or held it, it may have been dropped.
        enter(lock);
        monitor.notified.remove(strand);
        held(lock).depth = depth;
        if (!isNotified && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Replaces(name = "notify")
    public static void signal(Object lock) {
        held(lock).notifyOne();
    }

    @Replaces(name = "notifyAll")
    public static void signalAll(Object lock) {
        List<Strand> waiting = held(lock).waiting;
        waiting.forEach(Strand::wake);
        waiting.clear();
    }

    @Replaces
    public static void timedWait(TimeUnit unit, Object lock, long time) throws InterruptedException {
        if (time > 0) {
            await(lock, unit.toMillis(time), 1);
        }
    }
}
