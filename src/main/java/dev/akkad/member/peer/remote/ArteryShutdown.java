package dev.akkad.member.peer.remote;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.event.Logging;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import dev.akkad.member.runtime.system.Termination;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Terminates an actor system that runs Artery.
 *
 * <p>Artery aborts its outbound streams and then waits for them without a limit. A TLS connection that has just been
 * opened may miss the abort, and would keep the system alive until the peer hangs up.
 */
public final class ArteryShutdown {
    /** Beyond {@code shutdown-flush-timeout}, and within the two seconds in which a member exits. */
    private static final long STREAMS_MILLIS_MAX = 500;

    private ArteryShutdown() {}

    /** Completes when the system has terminated. */
    public static CompletableFuture<Void> terminate(ActorSystem<?> system) {
        // Artery would report each stream that ends or can no longer start, some with a stack trace.
        system.classicSystem()
                .eventStream()
                .setLogLevel(Logging.levelFor("off").get().asInt());
        CompletableFuture<Void> terminated = Termination.begin(system);
        CompletableFuture.delayedExecutor(STREAMS_MILLIS_MAX, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!terminated.isDone()) {
                        stopStreams(system);
                    }
                });
        return terminated;
    }

    private static void stopStreams(ActorSystem<?> system) {
        var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider();
        ArteryTransport artery = (ArteryTransport) provider.transport();
        artery.materializer().shutdown();
        artery.controlMaterializer().shutdown();
    }
}
