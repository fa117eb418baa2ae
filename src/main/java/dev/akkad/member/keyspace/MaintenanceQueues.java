package dev.akkad.member.keyspace;

import dev.akkad.member.protocol.ReclaimCommand;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Compactions and defragmentations that clients wait for. Outlives the actors that run them. */
public final class MaintenanceQueues {
    /** Compactions whose clients wait until the store is rid of what they removed. */
    final Queue<PendingCompaction> compactions = new ConcurrentLinkedQueue<>();

    /** Requests to have the store rewritten; those that are answered leave with the next one. */
    public final Queue<Long> defragments = new ConcurrentLinkedQueue<>();

    /** Rewritings that Reclaimer has not begun. */
    final Queue<ReclaimCommand.Defragment> rewritings = new ConcurrentLinkedQueue<>();
}
