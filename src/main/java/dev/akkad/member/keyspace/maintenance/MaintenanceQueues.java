package dev.akkad.member.keyspace.maintenance;

import dev.akkad.member.client.pending.PendingRequests;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Compactions and defragmentations that clients wait for. Outlives the actors that run them. */
public final class MaintenanceQueues {
    /** Physical compactions, whose clients wait until the revisions are deleted from the store. */
    public final Queue<PendingCompaction> compactions = new ConcurrentLinkedQueue<>();

    /** Ids of Defragment requests. Answered ones are removed when the next is added. */
    public final Queue<Long> defragments = new ConcurrentLinkedQueue<>();

    /** Defragmentations that {@link SpaceReclaimer} has not finished, oldest first. */
    public final Queue<Defragmentation> defragmentations = new ConcurrentLinkedQueue<>();

    /** The store is stuck, as on a full disk: lets the clients of physical compactions time out. */
    public void compactionsStall(PendingRequests pending) {
        compactions.forEach(compaction -> pending.putBack(compaction.requestId()));
    }

    /** As in etcd, a request's time-out does not cover the deletions, which take as long as there are revisions. */
    public void compactionsProceed(PendingRequests pending) {
        compactions.removeIf(compaction -> !pending.begin(compaction.requestId()));
    }
}
