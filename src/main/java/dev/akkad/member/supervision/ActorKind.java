package dev.akkad.member.supervision;

/** Actors that fault injection can kill. */
public enum ActorKind {
    RAFT_MEMBER,
    RAFT_JOURNAL,
    KEYSPACE,
    LEASE_MANAGER,
    WATCH_SESSIONS
}
