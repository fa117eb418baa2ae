package dev.akkad.member;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Compactions and defragmentations that clients wait for. Outlives the actors that run them. */
final class MaintenanceQueues {
    /** Compactions whose clients wait until the store is rid of what they removed. */
    final Queue<PendingCompaction> compactions = new ConcurrentLinkedQueue<>();

    /** Requests to have the store rewritten; those that are answered leave with the next one. */
    final Queue<Long> defragments = new ConcurrentLinkedQueue<>();

    /** Rewritings that Reclaimer has not begun. */
    final Queue<ReclaimCommand.Defragment> rewritings = new ConcurrentLinkedQueue<>();
}
