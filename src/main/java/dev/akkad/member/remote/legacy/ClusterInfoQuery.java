package dev.akkad.member.remote.legacy;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.remote.ClusterInfo;
import dev.akkad.member.remote.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Queries running members for the membership, for a process that is no member yet or has been rejected. */
public final class ClusterInfoQuery {
    static final String NAME = "akkad-inquiry";

    private static final Duration REPEAT = Duration.ofMillis(300);

    private ClusterInfoQuery() {}

    /**
     * Queries all of {@code members} repeatedly; the first answer counts. At most once per ActorSystem.
     *
     * @param self that system's address
     */
    public static CompletionStage<ClusterInfo.Answer> ask(
            ActorSystem<?> system, PeerAddress self, List<PeerAddress> members) {
        CompletableFuture<ClusterInfo.Answer> answer = new CompletableFuture<>();
        system.systemActorOf(asking(system, self.toString(), members, answer), NAME, Props.empty());
        return answer;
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
}
