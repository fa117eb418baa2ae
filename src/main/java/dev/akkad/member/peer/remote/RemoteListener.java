package dev.akkad.member.peer.remote;

/** Remoting events for the owner of an ActorSystem. Called on the system's threads: must not block. */
public interface RemoteListener {
    /**
     * This incarnation is excluded: quarantined by a peer, removed from the Akka Cluster, or in a separate one. Only a
     * new ActorSystem, with a new uid, can rejoin. May be called more than once.
     */
    void rebuildNeeded(String reason);

    /** Another member has reached this system, so its advertised address works. */
    default void peerHeard() {}

    /** This system has quarantined an incarnation of a peer. Nothing to do here: the peer learns of it and rebuilds. */
    void peerQuarantined(String address);
}
