package dev.akkad.machine.lease;

/**
 * An upper bound on the remaining TTL of a lease, recorded for the leader of the next term.
 *
 * @param remainingSeconds 0 clears the checkpoint of this lease
 */
public record Checkpoint(long leaseId, long remainingSeconds) {
    public static Checkpoint clearing(long leaseId) {
        return new Checkpoint(leaseId, 0);
    }
}
