package dev.akkad.server.lab;

import akka.actor.typed.Behavior;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;

/** Lets the lab kill and pause a member's actors. */
record LabActors(ActorKiller killer, Pauses pauses) implements BehaviorDecorator {
    @Override
    public <T> Behavior<T> around(ActorKind kind, Behavior<T> behavior) {
        return PauseInterceptor.around(behavior, () -> pauses.leftNanos(kind));
    }

    @Override
    public <T> Behavior<T> within(String name, Behavior<T> behavior) {
        return killer.within(name, behavior);
    }

    @Override
    public <T> Behavior<T> withinEscalating(String name, Behavior<T> behavior) {
        return killer.withinEscalating(name, behavior);
    }
}
