package dev.akkad.raft;

/** A member's current role, as seen from outside the core. */
public enum RoleName {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
