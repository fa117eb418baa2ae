package dev.akkad.server.lab;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.runtime.system.Mailboxes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Buffers an actor's messages while its kind is paused, and delivers them in order afterwards. Only this actor stops:
 * its thread keeps running others.
 *
 * <p>Stateful, so each actor needs its own instance.
 */
final class PauseInterceptor<T> extends BehaviorInterceptor<Object, T> {
    /** How often it checks whether the pause was ended early. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Delivers the next buffered message. */
    private enum Resume {
        INSTANCE
    }

    private final LongSupplier leftNanos;
    private final Deque<T> waiting = new ArrayDeque<>();

    private PauseInterceptor(LongSupplier leftNanos) {
        super(Object.class);
        this.leftNanos = leftNanos;
    }

    /** @param leftNanos the remaining pause of this kind of actor; 0 = not paused */
    static <T> Behavior<T> around(Behavior<T> behavior, LongSupplier leftNanos) {
        Behavior<Object> held = Behaviors.intercept(() -> new PauseInterceptor<T>(leftNanos), behavior);
        return held.narrow();
    }

    @Override
    public Behavior<T> aroundReceive(TypedActorContext<Object> typed, Object message, ReceiveTarget<T> target) {
        ActorContext<Object> context = typed.asJava();
        long left = leftNanos.getAsLong();
        if (message == Resume.INSTANCE) {
            return resume(context, left, typed, target);
        }
        @SuppressWarnings("unchecked") // besides our own, only the actor's messages come in
        T buffered = (T) message;
        if (left == 0 && waiting.isEmpty()) {
            return target.apply(typed, buffered);
        }
        waiting.add(buffered);
        report(context);
        if (waiting.size() == 1) {
            resumeAfter(context, left);
        }
        return Behaviors.same();
    }

    /** Delivers one message per turn, so that each meets the behavior that the previous one returned. */
    private Behavior<T> resume(
            ActorContext<Object> context, long left, TypedActorContext<Object> typed, ReceiveTarget<T> target) {
        if (left > 0) {
            resumeAfter(context, left);
            return Behaviors.same();
        }
        T next = waiting.remove();
        report(context);
        if (!waiting.isEmpty()) {
            context.getSelf().tell(Resume.INSTANCE);
        }
        return target.apply(typed, next);
    }

    private void report(ActorContext<Object> context) {
        Mailboxes.of(context.getSystem()).holds(context.getSelf().path(), waiting.size());
    }

    private static void resumeAfter(ActorContext<Object> context, long left) {
        if (left == 0) {
            context.getSelf().tell(Resume.INSTANCE);
        } else {
            context.scheduleOnce(Duration.ofNanos(Math.min(left, POLL_NANOS)), context.getSelf(), Resume.INSTANCE);
        }
    }
}
