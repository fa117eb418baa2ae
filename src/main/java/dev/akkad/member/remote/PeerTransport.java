package dev.akkad.member.remote;

import dev.akkad.base.Bytes;

/**
 * Carries bytes between members: Akka remoting in production, the simulated network in the simulation.
 *
 * <p>Sending never blocks. It may lose a payload but never duplicates one, because a request forwarded to the leader
 * must not take effect twice. Order is kept per receiver and lane while nothing is lost, and {@link Lane#BULK} never
 * delays {@link Lane#RAFT}. The transport splits and reassembles payloads above {@link #FRAME_BYTES_MAX}, in bounded
 * memory.
 */
public interface PeerTransport {
    int FRAME_BYTES_MAX = 128 * 1024;

    enum Lane {
        RAFT,
        BULK
    }

    void send(long to, Lane lane, Bytes payload);

    /** Sets the receiver, replacing any earlier one. It is called on the transport's thread and must not block. */
    void receiver(Receiver receiver);

    /**
     * Sets a member's peer URL. An empty one marks the member as removed: its payloads are dropped, but it can still be
     * sent to, so that it can be told.
     */
    void resolve(long memberId, String peerUrl);

    @FunctionalInterface
    interface Receiver {
        void receive(long from, Bytes payload);

        /** A payload from a removed member was dropped. */
        default void turnedAway(long from) {}
    }
}
