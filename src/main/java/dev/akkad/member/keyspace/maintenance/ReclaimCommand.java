package dev.akkad.member.keyspace.maintenance;

/** Messages to {@code SpaceReclaimer}. */
public sealed interface ReclaimCommand {

    /** The store may have new garbage, or a defragmentation waits in the {@code MaintenanceQueues}. */
    enum Reclaim implements ReclaimCommand {
        INSTANCE
    }

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends ReclaimCommand {}
}
