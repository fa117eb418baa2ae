package dev.akkad.sim;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.supervision.ActorKind;
import dev.akkad.member.supervision.BehaviorDecorator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects actor failures into one process. A <em>strike</em> makes an actor throw an exception or an Error, as a bug
 * would, either just before or just after it handles a chosen message.
 */
final class Strikes implements BehaviorDecorator {
    /** Observes messages, strikes and other actor failures. */
    interface Listener {
        /** @param isBroken whether it was an Error, after which the member must exit */
        void struck(String actor, boolean isBroken);

        /** The process spawned its first actor of this kind. */
        void spawned(String actor);

        /** An actor is about to handle this message. */
        void receives(Object message);

        /** An actor threw an exception that was not injected. */
        void failed(String actor, RuntimeException failure);
    }

    private final Listener listener;
    private final SortedSet<String> names = new TreeSet<>();
    private @Nullable String victim;
    /** Messages until the next strike; 0 = none is planned. */
    private int messagesLeft;

    private boolean isLate;
    private boolean isBroken;
    private boolean repeats;

    Strikes(Listener listener) {
        this.listener = listener;
    }

    /**
     * Plans a strike at the {@code messages}-th message from now.
     *
     * @param name the actor; null = any
     * @param late whether to throw after the message was handled
     * @param broken whether to throw an Error instead of an exception
     */
    void after(int messages, @Nullable String name, boolean late, boolean broken) {
        victim = name;
        messagesLeft = messages;
        isLate = late;
        isBroken = broken;
        repeats = false;
    }

    /** Makes this actor throw at every message. */
    void always(String name) {
        after(1, name, false, false);
        repeats = true;
    }

    /** Cancels the planned strike. */
    void stop() {
        messagesLeft = 0;
    }

    /** The names of all actors spawned so far. */
    List<String> names() {
        return List.copyOf(names);
    }

    @Override
    public <T> Behavior<T> around(ActorKind kind, Behavior<T> behavior) {
        return behavior;
    }

    @Override
    public <T> Behavior<T> within(String name, Behavior<T> behavior) {
        if (names.add(name)) {
            listener.spawned(name);
        }
        Behavior<Object> intercepted = Behaviors.intercept(() -> new StrikeInterceptor<T>(name), behavior);
        return intercepted.narrow();
    }

    @Override
    public <T> Behavior<T> withinEscalating(String name, Behavior<T> behavior) {
        return within(name, behavior);
    }

    private final class StrikeInterceptor<T> extends BehaviorInterceptor<Object, T> {
        private final String name;

        private StrikeInterceptor(String name) {
            super(Object.class);
            this.name = name;
        }

        private Behavior<T> observed(Supplier<Behavior<T>> step) {
            try {
                return step.get();
            } catch (RuntimeException e) {
                listener.failed(name, e);
                throw e;
            }
        }

        @Override
        public Behavior<T> aroundStart(TypedActorContext<Object> context, PreStartTarget<T> target) {
            return observed(() -> target.start(context));
        }

        @Override
        public Behavior<T> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
            @SuppressWarnings("unchecked") // only the actor's messages come in
            T typed = (T) message;
            listener.receives(message);
            boolean isTarget = messagesLeft > 0 && (victim == null || victim.equals(name));
            if (!isTarget || --messagesLeft > 0) {
                return observed(() -> target.apply(context, typed));
            }
            messagesLeft = repeats ? 1 : 0;
            listener.struck(name, isBroken);
            if (isLate) {
                try {
                    Behavior<T> unused = target.apply(context, typed);
                } catch (RuntimeException e) {
                    listener.failed(name, e); // the strike is thrown anyway
                }
            }
            if (isBroken) {
                throw new AssertionError("broken on purpose");
            }
            throw new IllegalStateException("struck on purpose");
        }
    }
}
