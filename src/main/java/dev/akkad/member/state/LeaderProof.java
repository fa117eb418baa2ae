package dev.akkad.member.state;

/**
 * Who asks about a lease must know that this member leads, and what was committed before about the lease.
 *
 * @param isLeaseKnown whether the machine has it here: then only its end matters, and nothing else need be applied
 */
public record LeaderProof(long leaseId, boolean isLeaseKnown) {}
