package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.Association;
import akka.stream.javadsl.Source;
import dev.akkad.LoggedLines;
import dev.akkad.Ports;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(60)
final class ArteryShutdownTest {
    @RegisterExtension
    private final LoggedLines logged = new LoggedLines(Association.class);

    @Test
    void streamsThatASlowTerminationEndsAreNotLogged() {
        List<Integer> ports = Ports.free(2);
        CompletableFuture<Void> streamsEnded = new CompletableFuture<>();
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.receive(Void.class)
                        .onSignal(PostStop.class, signal -> {
                            streamsEnded.join();
                            return Behaviors.same();
                        })
                        .build(),
                RemoteConfig.SYSTEM,
                Node.config(ports.get(0)),
                DispatcherSelector.blocking());
        var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider();
        try (Node peer = new Node(2, ports.get(1))) {
            system.classicSystem()
                    .actorSelection(peer.system.address() + "/user")
                    .tell("opens the streams", null);
            Source.never()
                    .run(((ArteryTransport) provider.transport()).controlMaterializer())
                    .whenComplete((done, failure) -> streamsEnded.complete(null));

            ArteryShutdown.terminate(system).join();

            assertThat(logged.all()).isEmpty();
        }
    }
}
