package dev.akkad.it.site;

import java.util.Set;

/** What happens at a site. */
enum Incident {
    KILL(Scope.MEMBER),
    PAUSE(Scope.MEMBER),
    PARTITION(Scope.MEMBER),
    SLOW_DISK(Scope.MEMBER),
    LOST_DISK(Scope.VOLUME),
    OLD_VOLUME(Scope.VOLUME),
    RECONNECT(Scope.CLIENTS),
    KILLED_BACKUP(Scope.BACKUP),
    NEW_KEYS(Scope.BACKUP),
    DELETE_AND_UNDO(Scope.BACKUP),
    COMPACTION(Scope.BACKUP),
    ROLLING_RESTART(Scope.ALL),
    TOTAL_LOSS(Scope.ALL),
    MISTAKES(Scope.ALL),
    REHEARSAL(Scope.ALL);

    /** What an incident needs for itself. */
    private enum Scope {
        MEMBER,
        VOLUME,
        CLIENTS,
        BACKUP,
        ALL
    }

    private final Scope scope;

    Incident(Scope scope) {
        this.scope = scope;
    }

    /** On different members. Only one voter at a time has lost or outdated data. */
    boolean mayOverlap(Incident other) {
        return scope != Scope.ALL && other.scope != Scope.ALL && (scope != other.scope || scope == Scope.MEMBER);
    }

    boolean endsItsVictim() {
        return this == KILL || scope == Scope.VOLUME;
    }

    /** Whether it restarts the backup or every member. */
    boolean endsOthers() {
        return Set.of(KILLED_BACKUP, NEW_KEYS, ROLLING_RESTART, TOTAL_LOSS).contains(this);
    }
}
