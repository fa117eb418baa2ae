package dev.akkad.member.peer.link;

import dev.akkad.member.peer.remote.PeerTransport.Lane;

/**
 * One outgoing connection, from the attempt to open it until it is closed.
 *
 * @param number distinguishes it from every other connection of this process
 */
public record Connection(long number, long peer, Lane lane, String url) {
    /** Why a connection ended. */
    public enum Ending {
        /** Nothing listens there, the name is unknown, or the connection was closed or broke. */
        LOST,
        /** The TLS handshake failed, or something other than a member answered. */
        REFUSED
    }
}
