package dev.akkad.member.runtime.supervision;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.Terminated;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts a failed actor according to its {@link RestartPolicy}. Messages that arrive meanwhile are buffered and
 * delivered in order. Like a mailbox the buffer is unbounded, because a client may be waiting for any of them.
 *
 * <p>Akka's own supervisors do not fit: they drop messages beyond a limit, lose the buffer if the new incarnation fails
 * on a buffered message, stop an actor that fails during startup, and do not handle {@link Error}.
 */
public final class Supervisor<T> extends BehaviorInterceptor<Object, T> {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** Is notified of the actor's failures, and of what follows them. */
    public interface Owner {
        default void failed(Throwable failure) {}

        /** The next incarnation is about to start. */
        default void restarting() {}

        /** The actor threw an {@link Error} and ignores all further messages; the member must stop serving. */
        void broken(Throwable failure);

        /** The actor is stopped after {@code failures} failures. */
        void givenUp(int failures, Throwable last);

        /**
         * The actor failed on this message and restarts without it, because the message may be the cause. A client may
         * still be waiting for its contents.
         */
        default void lost(Object message) {}

        /** The actor has stopped, for any reason. Unlike {@link PostStop}, this also comes between two incarnations. */
        default void stopped() {}
    }

    /** What happens to an actor's children when it fails. */
    public enum Children {
        STOP,
        KEEP
    }

    private enum PauseOver {
        INSTANCE
    }

    /** Delivers the first buffered message. */
    private enum NextMessage {
        INSTANCE
    }

    /** Delivers a buffered signal; an interceptor can forward a signal only while it handles one. */
    private enum NextSignal implements Signal {
        INSTANCE
    }

    private enum State {
        RUNNING,
        /** Between two incarnations. */
        PAUSING,
        /** Will not be restarted. */
        ENDED
    }

    private final String name;
    private final Behavior<T> initial;
    private final Children children;
    private final RestartPolicy policy;
    private final LongSupplier clockMillis;
    private final Owner owner;
    private final Queue<Object> buffered = new ArrayDeque<>();
    private final Set<ActorRef<Void>> stopping = new HashSet<>();
    private State state = State.RUNNING;
    private boolean isPauseOver;
    /** Whether a {@link NextMessage} or {@link NextSignal} is already in the mailbox. */
    private boolean isNextScheduled;

    private Supervisor(
            String name,
            Behavior<T> initial,
            Children children,
            RestartPolicy policy,
            LongSupplier clockMillis,
            Owner owner) {
        super(Object.class);
        this.name = name;
        this.initial = initial;
        this.children = children;
        this.policy = policy;
        this.clockMillis = clockMillis;
        this.owner = owner;
    }

    /**
     * Restarts {@code behavior} when it fails.
     *
     * @param name for the log
     */
    public static <T> Behavior<T> restarting(
            String name, Behavior<T> behavior, Children children, LongSupplier clockMillis, Owner owner) {
        return restarting(name, behavior, children, RestartPolicy.FAILURES_MAX, clockMillis, owner);
    }

    static <T> Behavior<T> restarting(
            String name,
            Behavior<T> behavior,
            Children children,
            int failuresMax,
            LongSupplier clockMillis,
            Owner owner) {
        return around(
                () -> new Supervisor<>(name, behavior, children, new RestartPolicy(failuresMax), clockMillis, owner),
                behavior);
    }

    /** Stops {@code behavior} when it fails. */
    public static <T> Behavior<T> once(String name, Behavior<T> behavior, Owner owner) {
        return restarting(name, behavior, Children.STOP, 1, () -> 0, owner);
    }

    private static <T> Behavior<T> around(Supplier<BehaviorInterceptor<Object, T>> supervisor, Behavior<T> behavior) {
        Behavior<Object> supervised = Behaviors.intercept(supervisor, behavior);
        return supervised.narrow();
    }

    @Override
    public Behavior<T> aroundStart(TypedActorContext<Object> typed, PreStartTarget<T> target) {
        try {
            Behavior<T> started = target.start(typed);
            policy.started(clockMillis.getAsLong());
            return started;
        } catch (Throwable failure) {
            return failed(typed.asJava(), failure, false);
        }
    }

    @Override
    public Behavior<T> aroundReceive(TypedActorContext<Object> typed, Object message, ReceiveTarget<T> target) {
        if (message == PauseOver.INSTANCE) {
            isPauseOver = true;
            return startAgainIfDue(typed.asJava());
        }
        if (message == NextMessage.INSTANCE) {
            isNextScheduled = false;
            return state == State.RUNNING ? handle(typed, nextBuffered(typed), target) : Behaviors.same();
        }
        return holdBack(message) ? Behaviors.same() : handle(typed, message, target);
    }

    private Behavior<T> handle(TypedActorContext<Object> typed, Object message, ReceiveTarget<T> target) {
        try {
            @SuppressWarnings("unchecked") // besides our own, only the actor's messages come in
            T its = (T) message;
            return target.apply(typed, its);
        } catch (Throwable failure) {
            Throwable worst = preRestart(failure, () -> target.signalRestart(typed));
            owner.lost(message);
            return failed(typed.asJava(), worst, true);
        }
    }

    @Override
    public Behavior<T> aroundSignal(TypedActorContext<Object> typed, Signal signal, SignalTarget<T> target) {
        if (signal instanceof PostStop) {
            return postStop(typed, signal, target);
        }
        if (signal instanceof Terminated terminated && stopping.remove(terminated.getRef())) {
            return startAgainIfDue(typed.asJava());
        }
        if (signal == NextSignal.INSTANCE) {
            isNextScheduled = false;
            return state == State.RUNNING ? handle(typed, (Signal) nextBuffered(typed), target) : Behaviors.same();
        }
        return holdBack(signal) ? Behaviors.same() : handle(typed, signal, target);
    }

    private Behavior<T> handle(TypedActorContext<Object> typed, Signal signal, SignalTarget<T> target) {
        try {
            return target.apply(typed, signal);
        } catch (Throwable failure) {
            Throwable worst = preRestart(failure, () -> target.apply(typed, PreRestart.instance()));
            return failed(typed.asJava(), worst, true);
        }
    }

    /** There is nothing left to restart, but an {@link Error} still ends the member. Akka logs the rest. */
    private Behavior<T> postStop(TypedActorContext<Object> typed, Signal signal, SignalTarget<T> target) {
        try {
            owner.stopped();
            return target.apply(typed, signal);
        } catch (Throwable failure) {
            if (Failures.isError(failure)) {
                owner.broken(failure);
            }
            throw failure;
        }
    }

    /**
     * Lets the failed incarnation release what it holds.
     *
     * @return the failure for the policy to judge: the first {@link Error} if there is one, otherwise {@code failure}
     */
    private Throwable preRestart(Throwable failure, Runnable signal) {
        try {
            signal.run();
        } catch (Throwable second) {
            if (Failures.isError(second) && !Failures.isError(failure)) {
                LOG.error("actor {} failed", name, failure);
                return second;
            }
            LOG.error("actor {} failed again during cleanup", name, second);
        }
        return failure;
    }

    private Behavior<T> failed(ActorContext<Object> context, Throwable failure, boolean hasStarted) {
        owner.failed(failure);
        RestartPolicy.Verdict verdict = policy.failed(failure, hasStarted, clockMillis.getAsLong());
        if (verdict instanceof RestartPolicy.Restart restart) {
            LOG.error("actor {} failed; restarting it", name, failure);
            return pause(context, restart.pause());
        }
        state = State.ENDED;
        buffered.clear();
        if (verdict instanceof RestartPolicy.GiveUp giveUp) {
            owner.givenUp(giveUp.failures(), failure);
            return Behaviors.stopped();
        }
        owner.broken(failure);
        // A single-task actor releases its resources on PostStop, which an empty behavior would not receive.
        return policy.everRestarts() ? silence() : Behaviors.stopped();
    }

    private Behavior<T> pause(ActorContext<Object> context, Duration pause) {
        state = State.PAUSING;
        isPauseOver = pause.isZero();
        if (!isPauseOver) {
            context.scheduleOnce(pause, context.getSelf(), PauseOver.INSTANCE);
        }
        if (children == Children.STOP) {
            for (ActorRef<Void> child : context.getChildren()) {
                stopping.add(child);
                context.unwatch(child); // it may have been watched with a message
                context.watch(child);
                context.stop(child);
            }
        }
        return isPauseOver && stopping.isEmpty() ? startAgain(context) : silence();
    }

    private Behavior<T> startAgainIfDue(ActorContext<Object> context) {
        return state == State.PAUSING && isPauseOver && stopping.isEmpty() ? startAgain(context) : Behaviors.same();
    }

    private Behavior<T> startAgain(ActorContext<Object> context) {
        state = State.RUNNING;
        owner.restarting();
        scheduleNextBuffered(context);
        return Behaviors.withTimers(timers -> {
            timers.cancelAll();
            return around(() -> this, initial);
        });
    }

    /** An empty behavior with all timers cancelled. */
    private static <T> Behavior<T> silence() {
        return Behaviors.withTimers(timers -> {
            timers.cancelAll();
            return Behaviors.empty();
        });
    }

    /** Buffers it during a pause or behind earlier buffered ones. Returns whether it must not be delivered now. */
    private boolean holdBack(Object messageOrSignal) {
        boolean isToWait = state == State.PAUSING || !buffered.isEmpty();
        if (isToWait) {
            buffered.add(messageOrSignal);
        }
        return isToWait || state == State.ENDED;
    }

    /** One at a time, so that each is handled by the behavior that the previous one returned. */
    private Object nextBuffered(TypedActorContext<Object> typed) {
        Object next = buffered.remove();
        scheduleNextBuffered(typed.asJava());
        return next;
    }

    private void scheduleNextBuffered(ActorContext<Object> context) {
        if (!buffered.isEmpty() && !isNextScheduled) {
            isNextScheduled = true;
            context.getSelf().tell(buffered.element() instanceof Signal ? NextSignal.INSTANCE : NextMessage.INSTANCE);
        }
    }
}
