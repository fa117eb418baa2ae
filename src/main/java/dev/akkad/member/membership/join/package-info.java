/**
 * How a process with {@code --autopilot} and without usable data becomes a member. Read {@code Pilot} first.
 * {@code Joiner} decides on its side, and {@code JoinRules} on the leader's. Files, time and the network are ports, so
 * the simulation runs the same code as the server.
 *
 * <p>An id is never used by two disks, because the second would not know the votes of the first. So the process
 * that fills a disk draws a nonce, its member id derives from that, and nobody acts for a process without having found
 * it at its peer URL.
 */
@NullMarked
package dev.akkad.member.membership.join;

import org.jspecify.annotations.NullMarked;
