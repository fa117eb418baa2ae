package dev.akkad.member.remote;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks members that run who is in their cluster, before this process is a member: in an ActorSystem of its own on the
 * addresses that the member will have, which is gone when the member's starts.
 */
public final class ClusterInfoQuery {
    static final String NAME = "akkad-inquiry";

    private static final Duration REPEAT = Duration.ofMillis(300);

    private final ActorSystem<Void> system;
    private final CompletionStage<ClusterInfo.Answer> answer;

    private ClusterInfoQuery(RemoteSettings settings, List<PeerAddress> members) {
        system = ActorSystem.create(Behaviors.<Void>empty(), RemoteConfig.SYSTEM, RemoteConfig.setup(settings));
        answer = ask(system, settings.advertise(), members);
    }

    /**
     * The same from an actor system that is a member's already, once for each.
     *
     * @param self its own address
     */
    public static CompletionStage<ClusterInfo.Answer> ask(
            ActorSystem<?> system, PeerAddress self, List<PeerAddress> members) {
        CompletableFuture<ClusterInfo.Answer> answer = new CompletableFuture<>();
        system.systemActorOf(asking(system, self.toString(), members, answer), NAME, Props.empty());
        return answer;
    }

    /** Starts to ask all of {@code members}, again and again until one of them answers. */
    public static ClusterInfoQuery start(RemoteSettings settings, List<PeerAddress> members) {
        return new ClusterInfoQuery(settings, members);
    }

    private static Behavior<ClusterInfo> asking(
            ActorSystem<?> system,
            String self,
            List<PeerAddress> members,
            CompletableFuture<ClusterInfo.Answer> answer) {
        ActorRefResolver resolver = ActorRefResolver.get(system);
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(ClusterInfo.Ask.AGAIN, Duration.ZERO, REPEAT);
            return Behaviors.receive(ClusterInfo.class)
                    .onMessageEquals(ClusterInfo.Ask.AGAIN, () -> {
                        for (PeerAddress member : members) {
                            resolver.<ClusterInfo>resolveActorRef(member.actor(ClusterInfoResponder.NAME))
                                    .tell(new ClusterInfo.Question(self));
                        }
                        return Behaviors.same();
                    })
                    .onMessage(ClusterInfo.Answer.class, heard -> {
                        answer.complete(heard);
                        return Behaviors.same();
                    })
                    .onAnyMessage(other -> Behaviors.same())
                    .build();
        });
    }

    public CompletionStage<ClusterInfo.Answer> answer() {
        return answer;
    }

    /** Gives the addresses back; completes when they are free. */
    public CompletionStage<?> close() {
        system.terminate();
        return system.getWhenTerminated();
    }
}
