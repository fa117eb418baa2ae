package dev.akkad.member.supervision;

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
 * Starts an actor again when it fails, as its {@link RestartPolicy} says. What comes for it meanwhile is kept, and
 * given to it in its order: somebody may wait for any message, so there is no limit, as there is none to a mailbox.
 *
 * <p>Akka's own supervisors drop messages beyond a limit, forget those that were kept when the new incarnation fails at
 * one of them, give up an actor that cannot start, and let an {@link Error} pass.
 */
public final class Supervisor<T> extends BehaviorInterceptor<Object, T> {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** Hears of an actor that is not started again. */
    public interface Owner {
        /** It met an {@link Error}: nothing may be served any more. It keeps silent from now on. */
        void broken(Throwable failure);

        /** It stops. @param failures how often it failed */
        void givenUp(int failures, Throwable last);

        /**
         * It failed at this message, and starts again without it, for it may be what is wrong. But somebody may wait
         * for what is in it.
         */
        default void lost(Object message) {}
    }

    /** What becomes of an actor's children when it fails. */
    public enum Children {
        STOP,
        KEEP
    }

    private enum PauseOver {
        INSTANCE
    }

    /** The first of the messages that were kept is due. */
    private enum NextMessage {
        INSTANCE
    }

    /** The same for a signal, which only a signal can hand on. */
    private enum NextSignal implements Signal {
        INSTANCE
    }

    private enum State {
        RUNNING,
        /** Between two incarnations. */
        PAUSING,
        /** Not to be started again. */
        ENDED
    }

    private final String name;
    private final Behavior<T> initial;
    private final Children children;
    private final RestartPolicy policy;
    private final LongSupplier clockMillis;
    private final Owner owner;
    private final Queue<Object> kept = new ArrayDeque<>();
    private final Set<ActorRef<Void>> stopping = new HashSet<>();
    private State state = State.RUNNING;
    private boolean isPauseOver;
    /** Whether the actor has told itself that the first of those kept is due. */
    private boolean isHandedOn;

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

    /** Starts {@code behavior} again when it fails. @param name for the log */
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

    /** Gives {@code behavior} up when it fails. */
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
            isHandedOn = false;
            return state == State.RUNNING ? handle(typed, nextKept(typed), target) : Behaviors.same();
        }
        return isKept(message) ? Behaviors.same() : handle(typed, message, target);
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
            return target.apply(typed, signal);
        }
        if (signal instanceof Terminated terminated && stopping.remove(terminated.getRef())) {
            return startAgainIfDue(typed.asJava());
        }
        if (signal == NextSignal.INSTANCE) {
            isHandedOn = false;
            return state == State.RUNNING ? handle(typed, (Signal) nextKept(typed), target) : Behaviors.same();
        }
        return isKept(signal) ? Behaviors.same() : handle(typed, signal, target);
    }

    private Behavior<T> handle(TypedActorContext<Object> typed, Signal signal, SignalTarget<T> target) {
        try {
            return target.apply(typed, signal);
        } catch (Throwable failure) {
            Throwable worst = preRestart(failure, () -> target.apply(typed, PreRestart.instance()));
            return failed(typed.asJava(), worst, true);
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
        RestartPolicy.Verdict verdict = policy.failed(failure, hasStarted, clockMillis.getAsLong());
        if (verdict instanceof RestartPolicy.Restart restart) {
            LOG.error("actor {} failed and starts again", name, failure);
            return pause(context, restart.pause());
        }
        state = State.ENDED;
        kept.clear();
        if (verdict instanceof RestartPolicy.GiveUp giveUp) {
            owner.givenUp(giveUp.failures(), failure);
            return Behaviors.stopped();
        }
        owner.broken(failure);
        // One that never restarts releases what it holds on PostStop, which would not reach it once it is silenced.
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
        handOnKept(context);
        return Behaviors.withTimers(timers -> {
            timers.cancelAll();
            return around(() -> this, initial);
        });
    }

    /** An actor without a behavior, whose timers are gone. */
    private static <T> Behavior<T> silence() {
        return Behaviors.withTimers(timers -> {
            timers.cancelAll();
            return Behaviors.empty();
        });
    }

    /** Whether it waits, behind what has been kept before it, or is of no use any more. */
    private boolean isKept(Object messageOrSignal) {
        boolean isToWait = state == State.PAUSING || !kept.isEmpty();
        if (isToWait) {
            kept.add(messageOrSignal);
        }
        return isToWait || state == State.ENDED;
    }

    /** One at a time: each sees what the one before has made of the actor. */
    private Object nextKept(TypedActorContext<Object> typed) {
        Object next = kept.remove();
        handOnKept(typed.asJava());
        return next;
    }

    private void handOnKept(ActorContext<Object> context) {
        if (!kept.isEmpty() && !isHandedOn) {
            isHandedOn = true;
            context.getSelf().tell(kept.element() instanceof Signal ? NextSignal.INSTANCE : NextMessage.INSTANCE);
        }
    }
}
