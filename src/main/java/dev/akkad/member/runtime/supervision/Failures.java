package dev.akkad.member.runtime.supervision;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports an actor's failure and rethrows it; for actors that no {@link Supervisor} restarts. */
public final class Failures<T> extends BehaviorInterceptor<Object, T> {
    private final Consumer<Throwable> listener;

    private Failures(Consumer<Throwable> listener) {
        super(Object.class);
        this.listener = listener;
    }

    /** @param listener called on the actor's thread, before it stops */
    public static <T> Behavior<T> reported(Behavior<T> behavior, Consumer<Throwable> listener) {
        Behavior<Object> reporting = Behaviors.intercept(() -> new Failures<T>(listener), behavior);
        return reporting.narrow();
    }

    /** Whether it is an {@link Error}, or an exception caused by one. */
    public static boolean isError(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof Error)) {
            cause = cause.getCause();
        }
        return cause != null;
    }

    @Override
    public Behavior<T> aroundStart(TypedActorContext<Object> context, PreStartTarget<T> target) {
        return reporting(() -> target.start(context));
    }

    @Override
    @SuppressWarnings("unchecked") // only the actor's messages come in
    public Behavior<T> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
        return reporting(() -> target.apply(context, (T) message));
    }

    @Override
    public Behavior<T> aroundSignal(TypedActorContext<Object> context, Signal signal, SignalTarget<T> target) {
        return reporting(() -> target.apply(context, signal));
    }

    private Behavior<T> reporting(Supplier<Behavior<T>> step) {
        try {
            return step.get();
        } catch (Error error) {
            listener.accept(error);
            // Wrapped, because on some Errors Akka ends the thread and leaves the actor running.
            throw new IllegalStateException(error);
        } catch (Throwable failure) {
            listener.accept(failure);
            throw failure;
        }
    }
}
