package dev.akkad.member.peer.link;

import dev.akkad.base.CompositeBytes;
import dev.akkad.member.health.meter.Drops;

/** The network as {@link PeerLinks} uses it. No method blocks, or calls {@code PeerLinks} before it returns. */
public interface Wire {
    /** Looks the name up, connects and sends the mark. A greeting or the connection's end is reported later. */
    void dial(Connection connection);

    void introduce(Connection connection, Introduction introduction);

    /** @param withPing whether a ping goes before the payload */
    void write(Connection connection, CompositeBytes payload, boolean withPing);

    /** Asks the acceptor for a receipt. */
    void ping(Connection connection);

    /** Bytes that were written and that the socket has not taken yet. */
    long queuedBytes(Connection connection);

    void close(Connection connection);

    /** The open connection of a peer's RAFT lane was ended by the peer or the network. */
    void disconnected(long peer);

    /** Payloads were dropped because too much was waiting, or for too long. */
    void dropped(Drops.Reason reason, long peer, int payloads);
}
