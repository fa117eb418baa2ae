package dev.akkad.member.remote;

/** Names of the dispatchers that {@code reference.conf} defines. */
public final class RemoteDispatchers {
    /**
     * For RaftMember and everything between it and the network. Small, and shared with Artery, so that a frame goes
     * from the socket to the core and back without waking a thread of another pool.
     */
    public static final String RAFT = "akkad.raft-dispatcher";

    private RemoteDispatchers() {}
}
