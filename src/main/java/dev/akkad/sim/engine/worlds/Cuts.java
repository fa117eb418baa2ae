package dev.akkad.sim.engine.worlds;

import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.loop.Chance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The processes that are cut off from the cluster. Their messages wait in both directions, as TCP's do, so they learn
 * of a cut only by their own time-outs. On the carrier only.
 */
final class Cuts {
    /** How often a cut follows a turn of a process that allows it; each world draws one of these. */
    private static final int[] PERMILLE = {3, 10, 30};

    private static final long MILLIS_MIN = 500;
    private static final long MILLIS_MAX = 30_000;

    private final SimulatedCluster cluster;
    private final Story story;
    private final SplittableRandom random;
    private final int permille;
    private final Set<String> drawn = new HashSet<>();

    /** Those that the test has cut off itself, and when. Only the test reconnects them. */
    private final Map<String, Long> ordered = new TreeMap<>();

    private final Map<String, List<Runnable>> held = new HashMap<>();

    Cuts(SimulatedCluster cluster, Story story) {
        this.cluster = cluster;
        this.story = story;
        this.random = Chance.stream(cluster.options().seed(), "cuts");
        this.permille = PERMILLE[random.nextInt(PERMILLE.length)];
    }

    boolean isCutOff(String process) {
        return drawn.contains(process) || ordered.containsKey(process);
    }

    Set<String> ordered() {
        return ordered.keySet();
    }

    boolean isAnyDrawn() {
        return !drawn.isEmpty();
    }

    /** @param resend runs when the cut has ended */
    void hold(String process, Runnable resend) {
        held.computeIfAbsent(process, first -> new ArrayList<>()).add(resend);
    }

    void mayStrike(String process) {
        if (!isCutOff(process) && random.nextInt(1000) < permille) {
            long millis = Processes.drawMillis(random, MILLIS_MIN, MILLIS_MAX);
            long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
            drawn.add(process);
            story.befalls(process, Line.Kind.CUT_OFF, "is cut off from the cluster for " + millis + " ms", nanos);
            story.count("cuts");
            cluster.later(nanos, () -> {
                drawn.remove(process);
                release(process);
            });
        }
    }

    void cutOff(String process) {
        if (ordered.putIfAbsent(process, cluster.loop().nowNanos()) == null) {
            story.befalls(process, Line.Kind.CUT_OFF, "is cut off from the cluster by the test", 0);
        }
    }

    void reconnect(String process) {
        Long since = ordered.remove(process);
        if (since != null) {
            long now = cluster.loop().nowNanos();
            Line line = new Line(now, process, "was cut off until the test reconnected it", "", Line.Kind.CUT_OFF);
            story.add(line.during(since, now), Function.identity());
            release(process);
        }
    }

    /** What a second cut still stops is held again. */
    private void release(String process) {
        List<Runnable> waiting = held.remove(process);
        if (waiting != null) {
            waiting.forEach(Runnable::run);
        }
    }
}
