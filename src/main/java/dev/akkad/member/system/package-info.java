/**
 * A member's access to the real runtime: clock, secure randomness, request IDs, threads and mailboxes. Actors get these
 * only by injection or through Akka's configuration, so that the simulation can replace them.
 *
 * <p>Start with {@code Lanes}, the executor that lets one thread take a peer's message from the socket through Raft to
 * the state machine without waking another. An actor on a lane must never block waiting for another actor. Journal
 * writes and reads of the store have their own threads.
 */
@NullMarked
package dev.akkad.member.system;

import org.jspecify.annotations.NullMarked;
