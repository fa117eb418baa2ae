/**
 * Lease state and lease expiry, as pure data structures.
 *
 * <p>Start with {@link dev.akkad.machine.lease.LeaseClock}, which decides when a lease expires.
 * {@link dev.akkad.machine.lease.Leases} is the replicated part: ids, TTLs and attached keys.
 * {@link dev.akkad.machine.lease.CheckpointPlan} decides which remaining TTLs a leader writes to the log.
 * {@code member.lease.LeaseManager} drives the clock and the plan.
 *
 * <p>Rules:
 *
 * <ul>
 *   <li>Nothing here reads a clock; the caller passes the time in.
 *   <li>Only the leader expires leases, and a lease ends only when its revocation is applied.
 *   <li>A leader change or a restart may extend a lease, but never shortens it.
 * </ul>
 */
@NullMarked
package dev.akkad.machine.lease;

import org.jspecify.annotations.NullMarked;
