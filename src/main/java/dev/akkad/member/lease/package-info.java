/**
 * Renews and expires leases. Start with {@link dev.akkad.member.lease.LeaseManager}.
 *
 * <p>The state machine owns the leases, but only the leader knows their deadlines. A follower therefore forwards
 * keep-alives ({@code LeaseForwarder}), and the leader records remaining TTLs for its successor
 * ({@code LeaseCheckpointer}). {@code LeaseWork} keeps unfinished calls across a restart of the actor.
 */
@NullMarked
package dev.akkad.member.lease;

import org.jspecify.annotations.NullMarked;
