package dev.akkad.embed.sim;

import dev.akkad.embed.internal.WorldEngine;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which worlds of a test method have run. A build tool reruns only the test that failed, and that test must not pass in
 * place of worlds that never ran.
 */
final class Seeds {
    /** The failed worlds of this JVM. Each has kept the later ones from running. */
    private static final Set<FailedWorld> FAILED = ConcurrentHashMap.newKeySet();

    private record FailedWorld(String testId, long seed) {}

    private final WorldEngine.Sweep sweep;
    private final String testId;
    private final long count;
    private final Set<Long> started = new HashSet<>();
    private boolean isOver;

    Seeds(WorldEngine.Sweep sweep, String testId, long count) {
        this.sweep = sweep;
        this.testId = testId;
        this.count = count;
    }

    /** Whether a world has failed, or a rerun has run them all. */
    boolean isOver() {
        return isOver;
    }

    /** Returns the failed assumption, if one skips that world. */
    Optional<RuntimeException> run(long seed) throws InterruptedException {
        FailedWorld world = new FailedWorld(testId, seed);
        try {
            started.add(seed);
            Optional<RuntimeException> skip = sweep.run(seed);
            if (FAILED.remove(world)) {
                isOver = true;
                runMissing();
                sweep.requireCoverage();
            }
            return skip;
        } catch (InterruptedException | RuntimeException | Error e) {
            isOver = true;
            FAILED.add(world);
            throw e;
        }
    }

    void runMissing() throws InterruptedException {
        for (long seed = 1; seed <= count; seed++) {
            if (started.add(seed)) {
                sweep.run(seed);
            }
        }
    }
}
