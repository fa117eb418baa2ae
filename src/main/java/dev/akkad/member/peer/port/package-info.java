/**
 * The peer port, on Netty. One listener owns it and outlives Artery's actor systems. It reads the first bytes of
 * each connection: Raft's own connections and HTTP are served here, and Artery's are passed on, unread: it listens on
 * loopback for the Akka Cluster. Each URL's scheme decides on TLS.
 *
 * <pre>
 *   peer ─► FirstBytes ─┬─► [TLS] ─► Incoming ─► receiver
 *                       ├─► [TLS] ─► PeerPages
 *                       └─► Relay ─► Artery
 *   send ─► PeerLinks ─► Outgoing ─► [TLS] ─► peer
 * </pre>
 *
 * <p>Start with {@link dev.akkad.member.peer.port.PeerPort}. Everything runs on one event loop, and so does {@code
 * RaftMember}: a message goes from the socket through the core and its answer back to the socket without waking another
 * thread. Nothing may block that loop; name lookups, certificate files, the computation of TLS handshakes and the
 * copying of large payloads have threads of their own.
 */
@NullMarked
package dev.akkad.member.peer.port;

import org.jspecify.annotations.NullMarked;
