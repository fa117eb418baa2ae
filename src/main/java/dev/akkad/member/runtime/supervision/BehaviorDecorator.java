package dev.akkad.member.runtime.supervision;

import akka.actor.typed.Behavior;

/** Wraps actor behaviors, for fault injection and simulation. The default adds nothing. */
public interface BehaviorDecorator {
    BehaviorDecorator NONE = new BehaviorDecorator() {};

    /** @param behavior already supervised, so the wrapper survives restarts */
    default <T> Behavior<T> around(ActorKind kind, Behavior<T> behavior) {
        return behavior;
    }

    /**
     * Wraps every actor that is restarted when it fails.
     *
     * @param behavior not yet supervised, so a failure in the wrapper counts as a failure of the actor
     */
    default <T> Behavior<T> within(String name, Behavior<T> behavior) {
        return behavior;
    }

    /** Like {@link #within}, for the guardian and the journal, whose failures escalate to the member or the parent. */
    default <T> Behavior<T> withinEscalating(String name, Behavior<T> behavior) {
        return behavior;
    }
}
