package dev.akkad.sim.engine;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Stops a member's threads for a while, each before its next piece of work, as a garbage collector does. */
final class Pause implements BehaviorDecorator {
    private static final Duration LONGEST = Duration.ofDays(365);

    private volatile long endNanos = System.nanoTime();

    synchronized void hold(Duration duration) {
        endNanos = System.nanoTime() + (duration.compareTo(LONGEST) < 0 ? duration : LONGEST).toNanos();
        notifyAll();
    }

    void end() {
        hold(Duration.ZERO);
    }

    boolean isOn() {
        return endNanos - System.nanoTime() > 0;
    }

    /** Returns when no pause is in force. */
    void pass() {
        if (!isOn()) {
            return;
        }
        synchronized (this) {
            try {
                while (isOn()) {
                    TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public <T> Behavior<T> within(String name, Behavior<T> behavior) {
        Behavior<Object> held = Behaviors.intercept(() -> new Interceptor<T>(), behavior);
        return held.narrow();
    }

    private final class Interceptor<T> extends BehaviorInterceptor<Object, T> {
        Interceptor() {
            super(Object.class);
        }

        @Override
        @SuppressWarnings("unchecked") // only the actor's own messages come in
        public Behavior<T> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
            pass();
            return target.apply(context, (T) message);
        }
    }
}
