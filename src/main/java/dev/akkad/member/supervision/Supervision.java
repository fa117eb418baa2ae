package dev.akkad.member.supervision;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import dev.akkad.member.ExitReason;
import dev.akkad.member.supervision.Supervisor.Children;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a member's actors are guarded. One that fails starts again, from what is kept outside of it; the member ends when
 * one fails again and again, and at once when one meets an {@link Error}: state that may be wrong is never served.
 */
public final class Supervision {
    private static final Logger LOG = LoggerFactory.getLogger(Supervision.class);

    private final BehaviorDecorator behaviorDecorator;
    private final LongSupplier clockMillis;
    private final BiConsumer<ExitReason, String> fatal;
    private final AtomicBoolean isEnding = new AtomicBoolean();

    /** @param fatal told once, on any thread, that the member cannot go on */
    public Supervision(
            BehaviorDecorator behaviorDecorator, LongSupplier clockMillis, BiConsumer<ExitReason, String> fatal) {
        this.behaviorDecorator = behaviorDecorator;
        this.clockMillis = clockMillis;
        this.fatal = fatal;
    }

    public BehaviorDecorator behaviorDecorator() {
        return behaviorDecorator;
    }

    /** Starts an actor that is there as long as its parent, which hears when it stops. */
    public <T> ActorRef<T> spawn(ActorContext<?> context, String name, Behavior<T> behavior, Props props) {
        return spawnWatched(context, name, permanent(name, behavior, Children.STOP), props);
    }

    /** The same for one that may be put behind something. */
    public <T> ActorRef<T> spawn(
            ActorContext<?> context, ActorKind kind, String name, Behavior<T> behavior, Props props) {
        return spawnWatched(
                context, name, behaviorDecorator.around(kind, permanent(name, behavior, Children.STOP)), props);
    }

    private static <T> ActorRef<T> spawnWatched(
            ActorContext<?> context, String name, Behavior<T> behavior, Props props) {
        ActorRef<T> spawned = context.spawn(behavior, name, props);
        context.watch(spawned);
        return spawned;
    }

    /**
     * Starts an actor for one piece of work, which is not begun again.
     *
     * @param failed the actor failed, and stops: whoever waits for it must hear so
     */
    public <T> ActorRef<T> spawnOnce(
            ActorContext<?> context, String name, Behavior<T> behavior, Props props, Runnable failed) {
        return context.spawnAnonymous(
                Supervisor.once(name, behaviorDecorator.within(name, behavior), new Owner(name, failed)), props);
    }

    /** Guards an actor that the member cannot do without. */
    public <T> Behavior<T> permanent(String name, Behavior<T> behavior, Children children) {
        return Supervisor.restarting(
                name, behaviorDecorator.within(name, behavior), children, clockMillis, new Owner(name, null));
    }

    /** @param lost gets the message at which the actor failed, on the actor's thread and before it starts again */
    public <T> Behavior<T> permanent(String name, Behavior<T> behavior, Consumer<Object> lost) {
        return Supervisor.restarting(
                name,
                behaviorDecorator.within(name, behavior),
                Children.STOP,
                clockMillis,
                new Owner(name, null, lost));
    }

    /** Guards an actor that restarts with its parent. An Error is not left to the parent, which may be restarting. */
    public <T> Behavior<T> escalating(String name, Behavior<T> behavior) {
        return Failures.reported(behaviorDecorator.withinEscalating(name, behavior), failure -> {
            if (Failures.isError(failure)) {
                new Owner(name, null).broken(failure);
            }
        });
    }

    /** Guards the guardian, which nobody restarts: any failure of it ends the member. */
    public <T> Behavior<T> root(Behavior<T> guardian) {
        String name = "guardian";
        return Failures.reported(behaviorDecorator.withinEscalating(name, guardian), new Owner(name, null)::broken);
    }

    /**
     * Guards an actor that serves one client, and that the member can do without.
     *
     * @param givenUp it failed again and again, and stops
     */
    public <T> Behavior<T> session(String name, Behavior<T> behavior, Runnable givenUp) {
        return Supervisor.restarting(
                name, behaviorDecorator.within(name, behavior), Children.STOP, clockMillis, new Owner(name, givenUp));
    }

    /** The member cannot go on; only the first reason counts. */
    public void end(ExitReason ending, String reason, @Nullable Throwable cause) {
        if (isEnding.compareAndSet(false, true)) {
            if (ending != ExitReason.REMOVED) {
                LOG.error("member stops: {}", reason, cause);
            }
            fatal.accept(ending, reason);
        }
    }

    private final class Owner implements Supervisor.Owner {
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
                end(ExitReason.FAILING, "actor %s failed %d times, now of %s".formatted(actor, failures, last), last);
            } else {
                LOG.error("actor {} failed", actor, last);
                givenUp.run();
            }
        }
    }
}
