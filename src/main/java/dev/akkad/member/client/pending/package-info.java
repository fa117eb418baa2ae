/**
 * The requests that clients are waiting for. Start with {@link dev.akkad.member.client.pending.InFlight}.
 *
 * <p>They live here, and not in an actor or a mailbox, so a restart loses none. Each is answered exactly once, and
 * {@code PendingRequests} bounds their number. These classes are used from several threads.
 */
@NullMarked
package dev.akkad.member.client.pending;

import org.jspecify.annotations.NullMarked;
