/**
 * A member's access to the real runtime: clock, secure randomness, request IDs, threads and mailboxes. Actors get these
 * only by injection or through Akka's configuration, so that the simulation can replace them.
 *
 * <p>Start with {@code BorrowedThread}, by which {@code RaftMember} runs on the thread that reads the peers' sockets.
 */
@NullMarked
package dev.akkad.member.runtime.system;

import org.jspecify.annotations.NullMarked;
