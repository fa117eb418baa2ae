package dev.akkad.sim.world;

import dev.akkad.member.runtime.supervision.ActorKiller;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Plans the actor failures of one process. A <em>strike</em> makes an actor throw an exception or an Error, as a bug
 * would, either just before or just after it handles a chosen message.
 */
public final class Strikes implements ActorKiller.Plan {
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
    private final ActorKiller killer = new ActorKiller(this);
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
    public void after(int messages, @Nullable String name, boolean late, boolean broken) {
        victim = name;
        messagesLeft = messages;
        isLate = late;
        isBroken = broken;
        repeats = false;
    }

    /** Makes this actor throw at every message. */
    public void always(String name) {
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

    ActorKiller killer() {
        return killer;
    }

    @Override
    public void spawned(String actor) {
        if (names.add(actor)) {
            listener.spawned(actor);
        }
    }

    @Override
    public ActorKiller.@Nullable Strike strike(String actor, Object message) {
        listener.receives(message);
        boolean isTarget = messagesLeft > 0 && (victim == null || victim.equals(actor));
        if (!isTarget || --messagesLeft > 0) {
            return null;
        }
        messagesLeft = repeats ? 1 : 0;
        listener.struck(actor, isBroken);
        return new ActorKiller.Strike(isLate, this::fail);
    }

    private void fail() {
        if (isBroken) {
            throw new AssertionError("broken on purpose");
        }
        throw new IllegalStateException("struck on purpose");
    }

    @Override
    public void failed(String actor, RuntimeException failure) {
        listener.failed(actor, failure);
    }
}
