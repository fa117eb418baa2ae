package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.WorldEngine;
import dev.akkad.sim.engine.rewrite.WorldLoaders;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Trace;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Runs one world on a thread of its own, because the program may take that thread and never give it back. */
final class Carrier {
    private static final int STUCK_SECONDS = 30;

    private Carrier() {}

    static WorldRun.Outcome run(
            WorldEngine.Plan plan, WorldLoaders loaders, Options options, Trace trace, boolean checksRecovery)
            throws InterruptedException {
        AtomicReference<WorldRun> running = new AtomicReference<>();
        FutureTask<WorldRun.Outcome> result = new FutureTask<>(() -> {
            try (WorldRun world = new WorldRun(options, trace, loaders)) {
                running.set(world);
                return world.run(plan.body(), checksRecovery);
            }
        });
        Thread carrier = new Thread(null, result, "akkad-world-" + options.seed(), 0, false);
        carrier.setDaemon(true);
        carrier.setContextClassLoader(Carrier.class.getClassLoader());
        carrier.start();
        long steps = -1;
        while (true) {
            try {
                return result.get(STUCK_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                throw new AssertionError(
                        "akkad's simulation has failed; please report it with " + WorldOptions.annotation(options),
                        e.getCause());
            } catch (TimeoutException e) {
                WorldRun world = running.get();
                if (world != null && world.steps() == steps && !isDebugged()) {
                    throw new AssertionError(
                            ("%s, seed %d: a thread has not let go of the world for %d s of real time. It"
                                            + " loops without waiting, waits for something real, or waits in a static"
                                            + " initializer%s")
                                    .formatted(plan.name(), options.seed(), STUCK_SECONDS, world.runningFrames()),
                            e);
                }
                steps = world == null ? -1 : world.steps();
            }
        }
    }

    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.contains("jdwp"));
    }
}
