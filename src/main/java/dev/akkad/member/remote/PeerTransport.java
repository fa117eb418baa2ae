package dev.akkad.member.remote;

import dev.akkad.base.Bytes;
import java.util.List;

/**
 * Carries bytes between members: the peer port in production, the simulated network in the simulation.
 *
 * <p>Sending never blocks. It may lose a payload but never duplicates one, because a request forwarded to the leader
 * must not take effect twice. Order is kept per receiver and lane while nothing is lost, and no lane waits behind
 * another.
 */
public interface PeerTransport {
    /** Larger payloads are dropped. Raft batches and snapshot chunks stay far below this. */
    int PAYLOAD_BYTES_MAX = 32 * 1024 * 1024;

    enum Lane {
        /** Heartbeats, votes, and everything else that is small. */
        RAFT,
        /** Messages that carry entries. */
        ENTRIES,
        /** Snapshots. */
        BULK
    }

    void send(long to, Lane lane, Bytes payload);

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
    }
}
