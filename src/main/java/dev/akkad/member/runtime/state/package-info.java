/**
 * State that a member's actors share and that survives their restarts. Start with
 * {@link dev.akkad.member.runtime.state.InFlight} (unanswered client requests);
 * {@link dev.akkad.member.runtime.state.RaftState}, {@link dev.akkad.member.runtime.state.MachineState} and
 * {@link dev.akkad.member.runtime.state.PeerState} publish what the actors know.
 *
 * <ul>
 *   <li>Whatever a client is waiting for lives here, not in an actor or a mailbox, so a restart loses no request.
 *   <li>Each request is answered exactly once, and their number is bounded
 *       ({@link dev.akkad.member.runtime.state.PendingRequests}).
 *   <li>These classes are used from several threads. Each actor is given only the parts that it needs, and a
 *       {@code Mutable} class only if it writes to it. A shared field is private and changes by named transitions.
 *   <li>Actors get time, randomness and IDs only from {@link dev.akkad.member.runtime.state.MemberEnvironment}, so that
 *       the simulation can run them deterministically from a seed.
 * </ul>
 */
@NullMarked
package dev.akkad.member.runtime.state;

import org.jspecify.annotations.NullMarked;
