package dev.akkad.member.watch;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.health.meter.WatchMeters;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.supervision.Supervisor;
import dev.akkad.member.watch.SessionsCommand.Open;
import dev.akkad.member.watch.SessionsCommand.Recheck;
import java.time.Duration;
import java.util.Queue;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The parent of a member's {@link WatchSession}s: spawns them and tells each which hub to join. It takes its commands
 * from the {@link WatchCommandQueue}.
 *
 * <p>Sessions keep running while it restarts. A command on which it failed is repeated once.
 */
public final class WatchSessions extends AbstractBehavior<WatchSessions.Next> {
    /** The queue has commands. */
    public enum Next {
        INSTANCE
    }

    /** What outlives an incarnation. */
    private static final class Kept {
        @Nullable
        HubStarted hub;

        @Nullable
        SessionsCommand interrupted;
    }

    private final Queue<SessionsCommand> work;
    private final HistoryReader history;
    private final WatchSettings settings;
    private final DoubleSupplier random;
    private final WatchMeters meters;
    private final Supervision supervision;
    private final Kept kept;

    private WatchSessions(
            ActorContext<Next> context,
            Queue<SessionsCommand> work,
            HistoryReader history,
            WatchSettings settings,
            DoubleSupplier random,
            WatchMeters meters,
            Supervision supervision,
            Kept kept) {
        super(context);
        this.work = work;
        this.history = history;
        this.settings = settings;
        this.random = random;
        this.meters = meters;
        this.supervision = supervision;
        this.kept = kept;
        context.getSelf().tell(Next.INSTANCE); // process what the previous incarnation left in the queue
    }

    /**
     * @param random numbers in [0, 1), for the jitter of progress notifications; used by this actor only
     * @param supervision supervises this actor and each session
     */
    public static ActorRef<Next> spawn(
            ActorContext<?> context,
            WatchCommandQueue queue,
            HistoryReader history,
            WatchSettings settings,
            DoubleSupplier random,
            WatchMeters meters,
            Supervision supervision) {
        ActorRef<Next> sessions =
                context.spawn(create(queue.work(), history, settings, random, meters, supervision), "watches");
        queue.servedBy(sessions);
        return sessions;
    }

    private static Behavior<Next> create(
            Queue<SessionsCommand> work,
            HistoryReader history,
            WatchSettings settings,
            DoubleSupplier random,
            WatchMeters meters,
            Supervision supervision) {
        Kept kept = new Kept();
        Behavior<Next> sessions = Behaviors.setup(
                context -> new WatchSessions(context, work, history, settings, random, meters, supervision, kept));
        return supervision.permanent("watches", sessions, Supervisor.Children.KEEP);
    }

    @Override
    public Receive<Next> createReceive() {
        return newReceiveBuilder().onMessageEquals(Next.INSTANCE, this::onNext).build();
    }

    private Behavior<Next> onNext() {
        if (kept.interrupted != null) {
            repeat(kept.interrupted);
        }
        for (SessionsCommand command = work.poll(); command != null; command = work.poll()) {
            kept.interrupted = command;
            carryOut(command);
            kept.interrupted = null;
        }
        return this;
    }

    private void repeat(SessionsCommand command) {
        kept.interrupted = null;
        try {
            carryOut(command);
        } catch (RuntimeException again) {
            if (command instanceof Open open) {
                open.listener().onError(EtcdError.STOPPED);
            }
            throw again;
        }
    }

    private void carryOut(SessionsCommand command) {
        switch (command) {
            case Open open -> onOpen(open);
            case HubStarted started -> onHubStarted(started);
            case Recheck _ -> tellAll(new SessionCommand.Recheck());
            case SessionsCommand.Describe describe -> tellAll(new SessionCommand.Describe(describe.to()));
        }
    }

    private void onOpen(Open open) {
        Duration interval = settings.progressInterval()
                .plusNanos((long) (settings.progressInterval().toNanos() * 0.1 * random.getAsDouble()));
        ActorRef<SessionCommand> session = getContext()
                .spawnAnonymous(supervision
                        .behaviorDecorator()
                        .around(
                                ActorKind.WATCH_SESSIONS,
                                WatchSession.create(
                                        new WatchSession.Parts(open.listener(), history, settings, interval, meters),
                                        supervision)));
        HubStarted started = kept.hub;
        if (started != null) {
            session.tell(started);
        }
        open.handle().attach(session);
    }

    private void onHubStarted(HubStarted started) {
        kept.hub = started;
        tellAll(started);
    }

    private void tellAll(SessionCommand command) {
        for (ActorRef<Void> child : getContext().getChildren()) {
            child.<SessionCommand>unsafeUpcast().tell(command);
        }
    }
}
