package dev.akkad.member.client.pending;

/**
 * Marks a read made for a lease request: it must confirm that this member is the leader, and see every committed entry
 * about the lease.
 *
 * @param isLeaseKnown whether the lease is already applied here; if so, only a pending revocation must be waited for
 * @param asker the follower that has forwarded the request, or 0
 * @param askerTerm the term in which it did so, or 0 if it did not say
 */
public record LeaderProof(long leaseId, boolean isLeaseKnown, long asker, long askerTerm) {}
