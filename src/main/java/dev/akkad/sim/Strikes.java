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
 * Ends an actor of one process with an exception or an Error, as a bug in it would: the one that handles the message
 * that the strike was set to, before it has done anything about it, or when it has done it all.
 */
final class Strikes implements BehaviorDecorator {
    /** Is told what was done. */
    interface Listener {
        /** @param isBroken whether what the actor holds may be wrong, so that its member must end */
        void struck(String actor, boolean isBroken);

        /** The first actor of this kind in the process. */
        void spawned(String actor);

        /** An actor threw an exception that was no strike. */
        void failed(String actor, RuntimeException failure);
    }

    private final Listener listener;
    private final SortedSet<String> names = new TreeSet<>();
    private @Nullable String victim;
    /** 0 = nobody is to be struck. */
    private int messagesLeft;

    private boolean isLate;
    private boolean isBroken;
    private boolean repeats;

    Strikes(Listener listener) {
        this.listener = listener;
    }

    /**
     * @param name of the actor, null = whichever it is
     * @param late when the message has been handled
     * @param broken by an Error: an invariant does not hold
     */
    void after(int messages, @Nullable String name, boolean late, boolean broken) {
        victim = name;
        messagesLeft = messages;
        isLate = late;
        isBroken = broken;
        repeats = false;
    }

    /** An exception ends this actor at each of its messages. */
    void always(String name) {
        after(1, name, false, false);
        repeats = true;
    }

    /** Strikes nobody any more. */
    void stop() {
        messagesLeft = 0;
    }

    /** Of the actors that there have been. */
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
        Behavior<Object> mortal = Behaviors.intercept(() -> new Mortal<T>(name), behavior);
        return mortal.narrow();
    }

    @Override
    public <T> Behavior<T> withinEscalating(String name, Behavior<T> behavior) {
        return within(name, behavior);
    }

    private final class Mortal<T> extends BehaviorInterceptor<Object, T> {
        private final String name;

        private Mortal(String name) {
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
            T its = (T) message;
            boolean isMeant = messagesLeft > 0 && (victim == null || victim.equals(name));
            if (!isMeant || --messagesLeft > 0) {
                return observed(() -> target.apply(context, its));
            }
            messagesLeft = repeats ? 1 : 0;
            listener.struck(name, isBroken);
            if (isLate) {
                try {
                    Behavior<T> unused = target.apply(context, its);
                } catch (RuntimeException e) {
                    listener.failed(name, e); // the strike comes on top
                }
            }
            if (isBroken) {
                throw new AssertionError("broken on purpose");
            }
            throw new IllegalStateException("struck on purpose");
        }
    }
}
