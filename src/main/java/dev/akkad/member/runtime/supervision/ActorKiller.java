package dev.akkad.member.runtime.supervision;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the actors of one member throw, for the lab, the tests and the simulation. Its interceptor sits between an
 * actor and its supervisor, so neither can tell an injected failure from a bug. A member has none by default.
 *
 * <p>{@link #kill} fails an actor between two of its messages. A {@link Plan} fails it on a message.
 */
public final class ActorKiller implements BehaviorDecorator {
    /** Observes the actors and chooses the messages on which they fail. Called on the actors' threads. */
    public interface Plan {
        Plan NONE = (actor, message) -> null;

        /** The actor is about to handle this message; null = it does so undisturbed. */
        @Nullable
        Strike strike(String actor, Object message);

        default void spawned(String actor) {}

        /** Also called at each restart. */
        default void started(String actor, ActorRef<?> self) {}

        /** The actor threw an exception that was not a strike. */
        default void failed(String actor, RuntimeException failure) {}
    }

    /**
     * A failure on one message.
     *
     * @param isLate after the actor has handled the message, not instead of that
     * @param failure throws
     */
    public record Strike(boolean isLate, Runnable failure) {}

    /** Passed from parent to child along the victim's path, of which it has {@code depth} names behind it. */
    private record Kill(ActorKind victim, int depth) {}

    private enum Poke {
        INSTANCE
    }

    private final Plan plan;
    private volatile @Nullable ActorRef<Object> guardian;

    public ActorKiller(Plan plan) {
        this.plan = plan;
    }

    /**
     * Makes every actor of this kind throw an exception. Returns at once.
     *
     * @return false if the member's actors have not started yet
     */
    public boolean kill(ActorKind victim) {
        ActorRef<Object> root = guardian;
        if (root != null) {
            root.tell(new Kill(victim, 0));
        }
        return root != null;
    }

    /** Whether the member's actors have started. */
    public boolean hasActors() {
        return guardian != null;
    }

    /** Gives the plan a message to strike an idle actor on. The actor itself does not see it. */
    public static void poke(ActorRef<?> actor) {
        actor.<Object>unsafeUpcast().tell(Poke.INSTANCE);
    }

    @Override
    public <T> Behavior<T> within(String name, Behavior<T> behavior) {
        plan.spawned(name);
        Behavior<Object> intercepted = Behaviors.intercept(() -> new Interceptor<T>(name), behavior);
        return intercepted.narrow();
    }

    @Override
    public <T> Behavior<T> withinEscalating(String name, Behavior<T> behavior) {
        return within(name, behavior);
    }

    private final class Interceptor<T> extends BehaviorInterceptor<Object, T> {
        private final String name;

        private Interceptor(String name) {
            super(Object.class);
            this.name = name;
        }

        @Override
        public Behavior<T> aroundStart(TypedActorContext<Object> context, PreStartTarget<T> target) {
            ActorRef<Object> self = context.asJava().getSelf();
            if (name.equals(Supervision.GUARDIAN)) {
                guardian = self;
            }
            plan.started(name, self);
            try {
                return target.start(context);
            } catch (RuntimeException e) {
                plan.failed(name, e);
                throw e;
            }
        }

        @Override
        public Behavior<T> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
            Strike strike = plan.strike(name, message);
            if (strike == null) {
                return deliver(context, message, target);
            }
            try {
                return strike.isLate() ? deliver(context, message, target) : Behaviors.same();
            } finally {
                strike.failure().run(); // also in place of the actor's own exception
            }
        }

        @SuppressWarnings("unchecked") // besides our own, only the actor's messages come in
        private Behavior<T> deliver(TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
            try {
                if (message instanceof Kill kill) {
                    passOn(context.asJava(), kill);
                    return Behaviors.same();
                }
                return message == Poke.INSTANCE ? Behaviors.same() : target.apply(context, (T) message);
            } catch (RuntimeException e) {
                plan.failed(name, e);
                throw e;
            }
        }

        private void passOn(ActorContext<Object> context, Kill kill) {
            List<String> path = kill.victim().path();
            if (kill.depth() == path.size()) {
                throw new IllegalStateException("crash injected: kill " + kill.victim());
            }
            String next = path.get(kill.depth());
            for (ActorRef<Void> child : context.getChildren()) {
                if (next.equals(ActorKind.EVERY_CHILD)
                        || next.equals(child.path().name())) {
                    child.<Object>unsafeUpcast().tell(new Kill(kill.victim(), kill.depth() + 1));
                }
            }
        }
    }
}
