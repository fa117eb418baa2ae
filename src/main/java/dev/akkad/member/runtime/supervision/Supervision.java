package dev.akkad.member.runtime.supervision;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.runtime.supervision.Supervisor.Children;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spawns and supervises a member's actors. A failed actor restarts from state kept outside it. The member ends if an
 * actor keeps failing, and at once if one throws an {@link Error}: state that may be wrong is never served.
 */
public final class Supervision {
    static final String GUARDIAN = "guardian";

    private static final Logger LOG = LoggerFactory.getLogger(Supervision.class);

    private final BehaviorDecorator behaviorDecorator;
    private final ActorMeters meters;
    private final LongSupplier clockMillis;
    private final BiConsumer<ExitReason, String> fatal;
    private final AtomicBoolean isEnding = new AtomicBoolean();

    /** @param fatal called once, on any thread, when the member cannot continue */
    public Supervision(
            BehaviorDecorator behaviorDecorator,
            ActorMeters meters,
            LongSupplier clockMillis,
            BiConsumer<ExitReason, String> fatal) {
        this.behaviorDecorator = behaviorDecorator;
        this.meters = meters;
        this.clockMillis = clockMillis;
        this.fatal = fatal;
    }

    public BehaviorDecorator behaviorDecorator() {
        return behaviorDecorator;
    }

    public ActorMeters meters() {
        return meters;
    }

    /** Spawns a permanent actor, watched by its parent. */
    public <T> ActorRef<T> spawn(ActorContext<?> context, String name, Behavior<T> behavior, Props props) {
        return spawnWatched(context, name, permanent(name, behavior, Children.STOP), props);
    }

    /** Spawns a permanent actor that {@link BehaviorDecorator#around} may wrap. */
    public <T> ActorRef<T> spawn(
            ActorContext<?> context, ActorKind kind, String name, Behavior<T> behavior, Props props) {
        return spawnWatched(
                context, name, behaviorDecorator.around(kind, permanent(name, behavior, Children.STOP)), props);
    }

    /** Spawns a further permanent actor of this name, with {@code number} added in its path. */
    public <T> ActorRef<T> spawnAnother(
            ActorContext<?> context, String name, int number, Behavior<T> behavior, Props props) {
        return spawnWatched(context, name + "-" + number, permanent(name, behavior, Children.STOP), props);
    }

    private static <T> ActorRef<T> spawnWatched(
            ActorContext<?> context, String name, Behavior<T> behavior, Props props) {
        ActorRef<T> spawned = context.spawn(behavior, name, props);
        context.watch(spawned);
        return spawned;
    }

    /**
     * Spawns an actor for a single task; it is not restarted.
     *
     * @param failed called if the actor fails, to notify anything that is waiting for it
     */
    public <T> ActorRef<T> spawnOnce(
            ActorContext<?> context, String name, Behavior<T> behavior, Props props, Runnable failed) {
        return context.spawnAnonymous(
                Supervisor.once(name, behaviorDecorator.within(name, behavior), new Owner(name, failed)), props);
    }

    /** Supervises an actor that the member cannot run without. */
    public <T> Behavior<T> permanent(String name, Behavior<T> behavior, Children children) {
        return Supervisor.restarting(
                name, behaviorDecorator.within(name, behavior), children, clockMillis, new Owner(name, null));
    }

    /** @param lost receives the message that caused a failure, on the actor's thread and before the restart */
    public <T> Behavior<T> permanent(String name, Behavior<T> behavior, Consumer<Object> lost) {
        return Supervisor.restarting(
                name,
                behaviorDecorator.within(name, behavior),
                Children.STOP,
                clockMillis,
                new Owner(name, null, lost));
    }

    /** For an actor that restarts with its parent. An Error ends the member directly: the parent may be restarting. */
    public <T> Behavior<T> escalating(String name, Behavior<T> behavior) {
        return Failures.reported(behaviorDecorator.withinEscalating(name, behavior), failure -> {
            meters.failed(name, failure);
            if (Failures.isError(failure)) {
                new Owner(name, null).broken(failure);
            }
        });
    }

    /** For the guardian, which is never restarted: any failure ends the member. */
    public <T> Behavior<T> root(Behavior<T> guardian) {
        return Failures.reported(
                behaviorDecorator.withinEscalating(GUARDIAN, guardian), new Owner(GUARDIAN, null)::broken);
    }

    /**
     * Supervises an actor that serves one client; giving it up does not end the member.
     *
     * @param lost receives the message that caused a failure, on the actor's thread and before the restart
     * @param stopped called once the actor has stopped, whether it was given up or not
     */
    public <T> Behavior<T> session(String name, Behavior<T> behavior, Consumer<Object> lost, Runnable stopped) {
        Owner owner = new Owner(name, () -> {}, lost) {
            @Override
            public void stopped() {
                stopped.run();
            }
        };
        return Supervisor.restarting(name, behaviorDecorator.within(name, behavior), Children.STOP, clockMillis, owner);
    }

    /** Ends the member; only the first reason is reported. */
    public void end(ExitReason ending, String reason, @Nullable Throwable cause) {
        if (isEnding.compareAndSet(false, true)) {
            if (ending != ExitReason.REMOVED && ending != ExitReason.REPLACED) {
                LOG.error("member stops: {}", reason, cause);
            }
            fatal.accept(ending, reason);
        }
    }

    private class Owner implements Supervisor.Owner {
        private final String actor;
        private final @Nullable Runnable givenUp;
        private final Consumer<Object> lost;

        private Owner(String actor, @Nullable Runnable givenUp) {
            this(actor, givenUp, message -> {});
        }

        private Owner(String actor, @Nullable Runnable givenUp, Consumer<Object> lost) {
            this.actor = actor;
            this.givenUp = givenUp;
            this.lost = lost;
        }

        @Override
        public void failed(Throwable failure) {
            meters.failed(actor, failure);
        }

        @Override
        public void restarting() {
            meters.restarted(actor);
        }

        @Override
        public void lost(Object message) {
            lost.accept(message);
        }

        @Override
        public void broken(Throwable failure) {
            end(ExitReason.INVARIANT, "actor " + actor + " met a broken invariant: " + failure, failure);
        }

        @Override
        public void givenUp(int failures, Throwable last) {
            if (givenUp == null) {
                end(
                        ExitReason.FAILING,
                        "actor %s failed %d times, most recently with %s".formatted(actor, failures, last),
                        last);
            } else {
                LOG.error("actor {} failed", actor, last);
                givenUp.run();
            }
        }
    }
}
