package dev.akkad.member.protocol;

import akka.actor.typed.ActorRef;
import java.util.List;

/** Messages to {@code SpaceReclaimer}. */
public sealed interface ReclaimCommand {

    /**
     * Defragments the store, answers the requests in {@code asked}, then notifies {@code replyTo}. Also kept in the
     * {@code MaintenanceQueues}.
     */
    record Defragment(List<Long> asked, ActorRef<KeyspaceCommand> replyTo) implements ReclaimCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends ReclaimCommand {}
}
