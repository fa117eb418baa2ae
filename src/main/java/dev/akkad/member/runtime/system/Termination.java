package dev.akkad.member.runtime.system;

import akka.actor.typed.ActorSystem;
import java.util.concurrent.CompletableFuture;

/** Ends actor systems. */
public final class Termination {
    private Termination() {}

    /** Asks the system to terminate, and completes when it has. */
    public static CompletableFuture<Void> begin(ActorSystem<?> system) {
        system.terminate();
        return system.getWhenTerminated().toCompletableFuture().thenAcceptAsync(done -> {}, Runnable::run);
    }
}
