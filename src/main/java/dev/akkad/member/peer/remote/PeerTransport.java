package dev.akkad.member.peer.remote;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import java.util.List;

/**
 * Carries bytes between members: the peer port in production, the simulated network in the simulation.
 *
 * <p>Sending never blocks. It may lose a payload but never duplicates one, because a request forwarded to the leader
 * must not take effect twice. Order is kept per receiver and lane while nothing is lost, and no lane waits behind
 * another. A payload above the receiver's {@link dev.akkad.base.SizeLimits#payloadBytesMax} is dropped.
 */
public interface PeerTransport {
    enum Lane {
        /** Heartbeats, votes, and everything else that is small. */
        RAFT,
        /** Messages that carry entries or keys. */
        ENTRIES,
        /** Snapshots. */
        BULK
    }

    void send(long to, Lane lane, Bytes payload);

    /** The receiver gets the parts as one payload. A transport that can send them as they are does not copy them. */
    default void send(long to, Lane lane, CompositeBytes payload) {
        send(to, lane, payload.joined());
    }

    /**
     * Sends at most 255 bytes back on each connection that {@code to} has opened, and so reaches a process that is not
     * at its peer URL. The payload may arrive several times, or not at all.
     */
    default void reply(long to, Bytes payload) {}

    /** Sets the receiver, replacing any earlier one. It is called on the transport's thread and must not block. */
    void receiver(Receiver receiver);

    /**
     * Sets a member's peer URLs. None marks the member as removed: its payloads are dropped, but it can still be
     * sent to, so that it can be told.
     */
    void resolve(long memberId, List<String> peerUrls);

    @FunctionalInterface
    interface Receiver {
        void receive(long from, Bytes payload);

        /** A payload from a removed member was dropped. */
        default void turnedAway(long from) {}

        /** A stranger has dialled this member's address, and asked for another member. */
        default void misaddressed(long from) {}

        /** The connection for heartbeats to a peer has broken, as when its process ends. */
        default void disconnected(long peer) {}

        /** Whether the peer's process seems to have exited. The same may be reported several times. */
        default void suspect(long peer, boolean isSuspected) {}
    }
}
