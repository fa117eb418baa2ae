package dev.akkad.member.peer.remote;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.remote.artery.QuarantinedEvent;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import dev.akkad.member.runtime.supervision.Supervision;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports Artery's quarantines to a {@link RemoteListener}.
 *
 * <p>Being quarantined is permanent: the peer drops everything from this uid. Quarantining a peer affects only one of
 * its uids, often a dead one, and is no reason to rebuild here.
 */
public final class QuarantineWatch extends AbstractBehavior<QuarantineWatch.Command> {
    private final RemoteListener listener;

    sealed interface Command {}

    private record SelfQuarantined(String by) implements Command {}

    private record PeerQuarantined(String address) implements Command {}

    private QuarantineWatch(ActorContext<Command> context, RemoteListener listener) {
        super(context);
        this.listener = listener;
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        ThisActorSystemQuarantinedEvent.class,
                        context.messageAdapter(
                                ThisActorSystemQuarantinedEvent.class,
                                event -> new SelfQuarantined(
                                        event.remoteAddress().address().toString()))));
        context.getSystem()
                .eventStream()
                .tell(new EventStream.Subscribe<>(
                        QuarantinedEvent.class,
                        context.messageAdapter(
                                QuarantinedEvent.class,
                                event -> new PeerQuarantined(
                                        event.uniqueAddress().address().toString()))));
    }

    /** Starts watching; once per ActorSystem. */
    public static void start(ActorSystem<?> system, Supervision supervision, RemoteListener listener) {
        // Remoting may publish an event only once, so the next incarnation gets the one on which this one failed.
        List<Command> unhandled = new ArrayList<>();
        Behavior<Command> watch = Behaviors.setup(context -> {
            unhandled.forEach(context.getSelf()::tell);
            unhandled.clear();
            return new QuarantineWatch(context, listener);
        });
        system.systemActorOf(
                supervision.permanent("quarantine", watch, lost -> {
                    if (lost instanceof SelfQuarantined event) {
                        unhandled.add(event);
                    }
                }),
                "akkad-quarantine",
                DispatcherSelector.fromConfig(RemoteConfig.DISPATCHER));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(SelfQuarantined.class, this::onSelf)
                .onMessage(PeerQuarantined.class, this::onPeer)
                .build();
    }

    private Behavior<Command> onSelf(SelfQuarantined event) {
        listener.rebuildNeeded("quarantined by " + event.by());
        return this;
    }

    private Behavior<Command> onPeer(PeerQuarantined event) {
        listener.peerQuarantined(event.address());
        return this;
    }
}
