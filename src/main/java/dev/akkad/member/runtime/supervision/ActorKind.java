package dev.akkad.member.runtime.supervision;

import java.util.List;

/** The actors that fault injection can kill or pause by name. */
public enum ActorKind {
    RAFT_MEMBER,
    RAFT_JOURNAL,
    KEYSPACE,
    LEASE_MANAGER,
    WATCH_SESSIONS;

    static final String EVERY_CHILD = "*";

    /** The actor's path below the guardian. */
    List<String> path() {
        return switch (this) {
            case RAFT_MEMBER -> List.of("raft");
            case RAFT_JOURNAL -> List.of("raft", "journal");
            case KEYSPACE -> List.of("keyspace");
            case LEASE_MANAGER -> List.of("leases");
            case WATCH_SESSIONS -> List.of("watches", EVERY_CHILD);
        };
    }
}
