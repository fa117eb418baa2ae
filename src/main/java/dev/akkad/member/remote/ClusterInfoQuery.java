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
 * Queries running members for the membership before this process is a member. Uses a temporary ActorSystem on the
 * member's future addresses, which terminates before the member's own starts.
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
     * Queries from an existing ActorSystem; at most once per system.
     *
     * @param self that system's address
     */
    public static CompletionStage<ClusterInfo.Answer> ask(
            ActorSystem<?> system, PeerAddress self, List<PeerAddress> members) {
        CompletableFuture<ClusterInfo.Answer> answer = new CompletableFuture<>();
        system.systemActorOf(asking(system, self.toString(), members, answer), NAME, Props.empty());
        return answer;
    }

    /** Queries all of {@code members} repeatedly; the first answer counts. */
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

    /** Terminates the temporary system; completes when its port is free. */
    public CompletionStage<?> close() {
        system.terminate();
        return system.getWhenTerminated();
    }
}
