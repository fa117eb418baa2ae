package dev.akkad.member.remote.legacy;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.remote.ClusterInfo;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.RemoteConfig;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.member.supervision.Supervisor.Children;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers {@link ClusterInfoQuery} with the membership. The sender need not be a member yet. */
public final class ClusterInfoResponder {
    static final String NAME = "akkad-roster";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterInfoResponder.class);

    private ClusterInfoResponder() {}

    /**
     * Starts the responder at its well-known path; once per ActorSystem.
     *
     * @param members the membership as applied here; empty while it is unknown
     */
    public static void start(
            ActorSystem<?> system, Supervision supervision, long clusterId, Supplier<List<MemberRecord>> members) {
        ActorRefResolver resolver = ActorRefResolver.get(system);
        Behavior<ClusterInfo> responder = Behaviors.receive(ClusterInfo.class)
                .onMessage(ClusterInfo.Question.class, question -> {
                    answer(resolver, question, new ClusterInfo.Answer(clusterId, members.get()));
                    return Behaviors.same();
                })
                .onAnyMessage(other -> Behaviors.same())
                .build();
        system.systemActorOf(
                supervision.permanent("roster", responder, Children.STOP),
                NAME,
                DispatcherSelector.fromConfig(RemoteConfig.DISPATCHER));
    }

    private static void answer(ActorRefResolver resolver, ClusterInfo.Question question, ClusterInfo.Answer answer) {
        if (answer.members().isEmpty()) {
            return;
        }
        try {
            PeerAddress asker = PeerAddress.ofText(question.address());
            resolver.<ClusterInfo>resolveActorRef(asker.actor(ClusterInfoQuery.NAME))
                    .tell(answer);
        } catch (IllegalArgumentException e) {
            LOG.warn("ignoring cluster query with invalid reply address: {}", e.getMessage());
        }
    }
}
