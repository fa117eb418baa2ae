/**
 * The rules of the connections between members, without sockets, clock or threads. The peer port carries them out with
 * Netty, and the simulation with its own network. Start with {@link dev.akkad.member.peer.link.PeerLinks}.
 *
 * <pre>
 *   dialler                       acceptor
 *      ── mark ─────────────────►
 *      ◄──────────────── Greeting      nothing else is sent before it
 *      ── Introduction ─────────►
 *      ── payloads and pings ───►
 *      ◄──────────────── receipts, and rarely a reply
 * </pre>
 *
 * <p>A connection carries payloads in one direction and for one lane, so that no lane waits behind another.
 */
@NullMarked
package dev.akkad.member.peer.link;

import org.jspecify.annotations.NullMarked;
