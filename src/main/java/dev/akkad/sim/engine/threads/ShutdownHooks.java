package dev.akkad.sim.engine.threads;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** The hooks of one process. They run when its program returns, and not when it is killed. */
public final class ShutdownHooks {
    private final Set<Thread> hooks = new LinkedHashSet<>();
    private boolean areRunning;

    ShutdownHooks() {}

    private static Set<Thread> ofCaller() {
        ShutdownHooks own = Life.ofNewThread().hooks();
        if (own.areRunning) {
            throw new IllegalStateException("Shutdown in progress");
        }
        return own.hooks;
    }

    @Replaces
    public static void addShutdownHook(Runtime runtime, Thread hook) {
        if (Threads.isAlive(Objects.requireNonNull(hook))) {
            throw new IllegalArgumentException("Hook already running");
        }
        if (!ofCaller().add(hook)) {
            throw new IllegalArgumentException("Hook previously registered");
        }
    }

    @Replaces
    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        return ofCaller().remove(Objects.requireNonNull(hook));
    }

    /**
     * Starts the hooks of the calling process, and runs {@code then} on the carrier after the last. It does not wait,
     * as a hook may join the caller. The life of the test method has no end, so its hooks never run.
     */
    public static void run(Runnable then) {
        Life life = Life.current();
        List<CompletableFuture<?>> ends = new ArrayList<>();
        if (!life.equals(life.scheduler().lasting())) {
            life.hooks().areRunning = true;
            for (Thread hook : life.hooks().hooks) {
                if (Threads.getState(hook) == Thread.State.NEW) {
                    Threads.start(hook);
                }
                Optional.ofNullable(life.scheduler().strandOf(hook)).ifPresent(strand -> ends.add(strand.end()));
            }
        }
        Future<?> unused = CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    if (life.host().isAlive()) {
                        life.scheduler().onLoop(then);
                    }
                });
    }
}
