package dev.akkad.member.keyspace;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Compactions and defragmentations that clients wait for. Outlives the actors that run them. */
public final class MaintenanceQueues {
    /** Physical compactions, whose clients wait until the revisions are deleted from the store. */
    final Queue<PendingCompaction> compactions = new ConcurrentLinkedQueue<>();

    /** Ids of Defragment requests. Answered ones are removed when the next is added. */
    public final Queue<Long> defragments = new ConcurrentLinkedQueue<>();

    /** Defragmentations that {@link SpaceReclaimer} has not finished, oldest first. */
    final Queue<Defragmentation> defragmentations = new ConcurrentLinkedQueue<>();
}
