package dev.akkad.sim.engine.worlds;

import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.engine.threads.Life;
import dev.akkad.sim.engine.threads.Scheduler;
import dev.akkad.sim.engine.threads.ShutdownHooks;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.loop.SimClock;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Starts, ends, kills and pauses the user's processes. */
final class Processes {
    /** How often a fault follows a turn of a process that allows it; each world draws one of these. */
    private static final int[] FAULT_PERMILLE = {0, 10, 30, 100};

    private static final long PAUSE_MILLIS_MIN = 100;
    private static final long PAUSE_MILLIS_MAX = 20_000;
    private static final long DOWN_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long JUMP_MILLIS_MAX = 5000;

    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final Calls calls;
    private final Story story;
    private final BiConsumer<Life, Throwable> failed;
    private final SplittableRandom random;
    private final int killPermille;
    private final int pausePermille;

    private final Map<Life, WorldSetup.Role> running = new LinkedHashMap<>();
    private final CompletableFuture<Boolean> healed = new CompletableFuture<>();
    /** Without the daemons. */
    private int unfinished;

    private int down;

    Processes(
            SimulatedCluster cluster,
            Scheduler scheduler,
            Calls calls,
            Story story,
            BiConsumer<Life, Throwable> failed) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.calls = calls;
        this.story = story;
        this.failed = failed;
        this.random = Chance.stream(cluster.options().seed(), "processes");
        this.killPermille = FAULT_PERMILLE[random.nextInt(FAULT_PERMILLE.length)] / 2;
        this.pausePermille = FAULT_PERMILLE[random.nextInt(FAULT_PERMILLE.length)];
    }

    /** For the test method: the threads that it starts last as long as the world. */
    void startLasting(WorldSetup.Role role) {
        Life life = new Life(scheduler, role.name, new SimClock(cluster.loop(), 1), random.nextLong());
        life.makeLasting();
        unfinished++;
        run(life, role, () -> running.remove(life));
    }

    void start(WorldSetup.Role role) {
        if (!role.isDaemon) {
            unfinished++;
        }
        double drift = (random.nextDouble() * 2 - 1) * cluster.options().of(Setting.DRIFT_PERMILLE) / 1000;
        start(role, new SimClock(cluster.loop(), 1 + drift));
    }

    private void start(WorldSetup.Role role, SimClock clock) {
        Life life = new Life(scheduler, role.name, clock, random.nextLong());
        run(life, role, () -> end(life));
    }

    private void run(Life life, WorldSetup.Role role, Runnable afterwards) {
        running.put(life, role);
        life.execute(() -> {
            try {
                role.program.run(new Guest(life, calls, healed));
            } catch (Exception e) {
                failed.accept(life, e);
            }
            if (!role.isDaemon) {
                ShutdownHooks.run(() -> {
                    unfinished--;
                    afterwards.run();
                });
            }
        });
    }

    private void end(Life life) {
        running.remove(life);
        life.end();
        calls.hangUp(life);
    }

    boolean areThrough() {
        return unfinished == 0;
    }

    /** Whether a process is down, paused or cut off by a fault that the world has drawn. */
    boolean isAnyDisturbed() {
        return down > 0
                || calls.cuts().isAnyDrawn()
                || running.keySet().stream().anyMatch(life -> life.host().isPaused());
    }

    void announceHealed() {
        healed.complete(true);
    }

    /** Once all others have ended. */
    void endDaemons() {
        List.copyOf(running.keySet()).forEach(this::end);
    }

    Set<Life> running() {
        return running.keySet();
    }

    /** A fault may strike here, where the process has just begun to wait. */
    void afterTurn(Life life) {
        WorldSetup.Role role = running.get(life);
        if (role == null || !cluster.isInFaultPhase()) {
            return;
        }
        if (role.mayDie && random.nextInt(1000) < killPermille) {
            end(life);
            story.befalls(role.name, Line.Kind.KILL, "is killed", 0);
            story.count("kills");
            down++;
            cluster.later(random.nextLong(DOWN_NANOS_MAX), () -> {
                down--;
                start(role, life.clock());
            });
        } else if (role.mayPause && random.nextInt(1000) < pausePermille) {
            pause(life);
        } else if (role.mayBeCutOff) {
            calls.cuts().mayStrike(role.name);
        }
    }

    /** Short faults are as likely as long ones. */
    static long drawMillis(SplittableRandom random, long min, long max) {
        return (long) (min * StrictMath.pow((double) max / min, random.nextDouble()));
    }

    private void pause(Life life) {
        long millis = drawMillis(random, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
        long jump = cluster.options().perMinute(Fault.CLOCK_JUMP) > 0
                ? random.nextLong(-JUMP_MILLIS_MAX, JUMP_MILLIS_MAX)
                : 0;
        story.befalls(
                life.name(),
                Line.Kind.PAUSE,
                "stands still for " + millis + " ms"
                        + (jump == 0 ? "" : ", and its wall clock jumps by " + jump + " ms"),
                TimeUnit.MILLISECONDS.toNanos(millis));
        story.count("pauses");
        life.clock().jump(jump);
        cluster.loop().pause(life.host());
        cluster.later(
                TimeUnit.MILLISECONDS.toNanos(millis), () -> cluster.loop().resume(life.host()));
    }
}
