package dev.akkad.sim.loop;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/** One process of the simulated world, from its start to its death; a restart is another host. */
public final class Host {
    private final String name;
    private final int number;
    private final List<Runnable> held = new ArrayList<>();
    private final Map<String, Long> diskFreeAt = new HashMap<>();

    private boolean alive = true;
    private boolean paused;
    private double clockRate = 1;
    private long costNanos;
    private long busyUntil;
    private LongUnaryOperator diskNanos = now -> 0;

    Host(String name, int number) {
        this.name = name;
        this.number = number;
    }

    public String name() {
        return name;
    }

    int number() {
        return number;
    }

    /** Whether it still runs. Work of a dead host has no effect. */
    public boolean isAlive() {
        return alive;
    }

    public boolean isPaused() {
        return paused;
    }

    /** @param rate the speed of its clock; 1 = the world's */
    public void clockRate(double rate) {
        clockRate = rate;
    }

    public double clockRate() {
        return clockRate;
    }

    /** @param nanos the time that each task takes, to simulate a slow machine */
    public void costNanos(long nanos) {
        costNanos = nanos;
    }

    public long costNanos() {
        return costNanos;
    }

    /** @param draw maps the start time of a disk access to its duration */
    public void diskNanos(LongUnaryOperator draw) {
        diskNanos = draw;
    }

    void die() {
        alive = false;
        held.clear();
    }

    void paused(boolean isPaused) {
        paused = isPaused;
    }

    List<Runnable> held() {
        return held;
    }

    /** Whether tasks queued while it was slow are still pending. */
    public boolean isBusyAt(long now) {
        return busyUntil > now;
    }

    /** When a task submitted now finishes on a single processor. */
    long readyAt(long now) {
        if (costNanos == 0) {
            return now;
        }
        busyUntil = Math.max(busyUntil, now) + costNanos;
        return busyUntil;
    }

    /** When the disk thread {@code dispatcher} finishes a task submitted now; it runs one at a time. */
    long diskReadyAt(String dispatcher, long now) {
        long begins = freeAt(dispatcher, now);
        long at = begins + diskNanos.applyAsLong(begins);
        diskFreeAt.put(dispatcher, at);
        return at;
    }

    /** Whether any of its threads is blocked beyond that time. */
    public boolean isHeldUpAt(long nanos) {
        return diskFreeAt.values().stream().anyMatch(at -> at > nanos);
    }

    /** Blocks the thread of {@code dispatcher} for this much longer. */
    public void holdUp(String dispatcher, long now, long nanos) {
        diskFreeAt.put(dispatcher, freeAt(dispatcher, now) + nanos);
    }

    /** When the dispatcher's thread is free again; {@code now} if it is not blocked. */
    public long freeAt(String dispatcher, long now) {
        return Math.max(diskFreeAt.getOrDefault(dispatcher, 0L), now);
    }

    @Override
    public String toString() {
        return name;
    }
}
