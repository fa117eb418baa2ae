package dev.akkad.member.protocol;

import akka.actor.typed.ActorRef;
import java.util.List;

/** Messages to {@code SpaceReclaimer}. */
public sealed interface ReclaimCommand {

    /**
     * Rewrites the store without what was removed; those who {@code asked} are answered, and then the sender. Stands in
     * {@code MaintenanceQueues.rewritings} too.
     */
    record Defragment(List<Long> asked, ActorRef<KeyspaceCommand> replyTo) implements ReclaimCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends ReclaimCommand {}
}
